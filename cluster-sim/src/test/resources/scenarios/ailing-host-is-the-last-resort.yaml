name: a host with a critical probe takes the VMs that no other host can
nodes: [{name: node1}, {name: node2}, {name: files, witness: true}]
registrations: true
atomicSwitchOver: true
vms:
  - {name: till, owner: node2}
timeline:
  - {at: 20s, probe: {node: node1, level: critical}}
  - {at: 2m, power: {node: node2, on: false}}
until: 6m
expect:
  vms: {till: {state: running, node: node1, restarts: 1}}
  maxOutage: {till: 2m}
