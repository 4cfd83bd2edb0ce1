name: one host that restarts does not start a stopped cluster
nodes: {count: 3}
vms:
  - {name: a, owner: node1}
timeline:
  - {at: 30s, stopCluster: {}}
  - {at: 60s, reboot: {node: node1}}
until: 900s
expect:
  vms: {a: {state: waiting, restarts: 0}}
