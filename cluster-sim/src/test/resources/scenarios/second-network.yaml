name: VMs run on while one of two networks is down, also through a restart of an agent
nodes: {count: 3}
secondNetwork: true
vms:
  - {name: a, owner: node1}
  - {name: b, owner: node2}
timeline:
  - {at: 30s, partition: {groups: [[node1], [node2], [node3]]}}
  - {at: 60s, process: {node: node2, action: restart}}
  - {at: 120s, heal: {}}
  - {at: 150s, secondNetwork: {node: node1, up: false}}
until: 200s
expect:
  fenced: []
  maxOutage: {a: 0s, b: 0s}
