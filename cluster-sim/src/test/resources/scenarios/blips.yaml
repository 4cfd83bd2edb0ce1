name: no VM notices ten seconds without a network, a switch or an agent
nodes: {count: 3}
vms:
  - {name: a, owner: node1}
  - {name: b, owner: node2}
  - {name: c, owner: node3}
timeline:
  - {at: 30s, network: {node: node1, up: false}}
  - {at: 40s, network: {node: node1, up: true}}
  - {at: 70.1s, network: {node: node2, up: false}}
  - {at: 80.1s, network: {node: node2, up: true}}
  - {at: 110.2s, partition: {groups: [[node1], [node2], [node3]]}}
  - {at: 120.2s, heal: {}}
  - {at: 150.3s, process: {node: node3, action: freeze}}
  - {at: 160.3s, process: {node: node3, action: thaw}}
  - {at: 190.4s, process: {node: node1, action: kill}}
  - {at: 200.4s, process: {node: node1, action: restart}}
until: 240s
expect:
  fenced: []
  maxOutage: {a: 0s, b: 0s, c: 0s}
