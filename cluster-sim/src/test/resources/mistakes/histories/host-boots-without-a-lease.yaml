name: a host boots and gets no lease, and a person starts VMs that need none
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
vms:
  - {name: web, owner: node2, care: moved}
  - {name: lab, owner: node2, care: watched}
timeline:
  - {at: 5s, power: {node: node2, on: false}}
  - {at: 6s, power: {node: node2, on: true}, renewals: {node: node2, up: false}}
  - {at: 50s, byHand: [{vm: web, action: start}, {vm: lab, action: start}]}
until: 70s
