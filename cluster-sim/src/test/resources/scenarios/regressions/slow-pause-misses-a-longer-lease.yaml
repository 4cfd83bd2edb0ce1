name: a host that could not hear of a longer lease pauses by the old one, also slowly
seed: 7833667
nodes:
  - {name: node1}
  - {name: node2}
  - {name: node3}
  - {name: node4}
  - {name: node5}
  - {name: node6}
  - {name: node7}
servers: 5
driftPpm: 400
registrations: true
atomicSwitchOver: true
secondNetwork: false
settings: {lease.duration: 17s250ms, lease.pauseBefore: 6s}
vms:
  - {name: vm1, memory: 2GiB, owner: node4}
  - {name: vm4, owner: node7}
  - {name: vm12, memory: 1GiB, care: moved, owner: node6}
timeline:
  - {at: 111.712244956s, ambush: {when: paused, then: [{at: 0.009523361s, hangNextCall: {node: node6, for: 2.669110472s}}, {at: 1.49755372s, power: {node: node1, on: false}}, {at: 5.414331049s, power: {node: node1, on: true}}, {at: 0.003247388s, power: {node: node3, on: false}}, {at: 4.627251355s, power: {node: node3, on: true}}]}}
  - {at: 125.811447846s, set: {vm: vm12, care: protected}}
  - {at: 164.021054226s, backup: {vm: vm4, for: 3.443020338s}}
  - {at: 164.618121648s, oneWay: {node: node6, outgoing: false, up: false}}
  - {at: 171.218815031s, reboot: {node: node4}}
  - {at: 173.522041115s, config: {lease.duration: 29s}}
  - {at: 175.498306438s, oneWay: {node: node6, outgoing: false, up: true}}
repairAt: 283s
