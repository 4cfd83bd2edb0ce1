# Hosts that shut down in turn would otherwise leave all votes to node3.
name: a stopped cluster starts although the host that went off last never returns
nodes: {count: 3}
vms:
  - {name: a, owner: node1}
  - {name: c, owner: node3}
timeline:
  - {at: 30s, stopCluster: {}}
  - {at: 60s, shutdown: {node: node1}}
  - {at: 120s, shutdown: {node: node2}}
  - {at: 180s, shutdown: {node: node3}}
  - {at: 600s, power: [{node: node1, on: true}, {node: node2, on: true}]}
until: 900s
expect:
  vms:
    a: {node: node1, state: running}
    c: {node: [node1, node2], state: running}
