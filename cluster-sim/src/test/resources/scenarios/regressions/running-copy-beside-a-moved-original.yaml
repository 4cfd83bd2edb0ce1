name: a running copy is not taken for the VM while another host has the original
seed: 7100712
nodes:
  - {name: node1, fencing: device}
  - {name: node2, fencing: device}
  - {name: node3, fencing: device}
  - {name: node4, fencing: device}
  - {name: node5, fencing: device}
servers: 5
driftPpm: 400
registrations: true
atomicSwitchOver: true
secondNetwork: false
settings: {lease.duration: 17s250ms, lease.pauseBefore: 6s}
vms:
  - {name: vm1, owner: node3}
faultRates: {loss: 0.035567888595457425, doubling: 0.0752729739047406, delay: 0.19448461313630327, delayBy: 3.500165177s}
timeline:
  - {at: 7.19104668s, sleep: {node: node5, asleep: true}}
  - {at: 12.546899037s, copy: {vm: vm1, node: node1}}
  - {at: 12.546899037s, byHand: {vm: vm1, action: turn-off}}
  - {at: 12.70233436s, runCopy: {vm: vm1, node: node1, on: true}}
  - {at: 15.219909021s, moveByHand: {vm: vm1, to: node2}}
until: 120s
expect:
  vms: {vm1: {state: waiting}}
