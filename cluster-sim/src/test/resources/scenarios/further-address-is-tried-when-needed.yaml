# node1's first try of node3's second address is lost. It needs that address two seconds after node3's first network fails.
name: a further address that has never answered is tried when its voter falls silent
seed: 7852471
nodes:
  - {name: node1, memory: 8GiB, fencing: device}
  - {name: node2, memory: 8GiB, fencing: device}
  - {name: node3, memory: 8GiB, fencing: device}
  - {name: node4, memory: 8GiB, fencing: device}
servers: 3
driftPpm: 400
registrations: true
atomicSwitchOver: true
secondNetwork: true
settings: {lease.duration: 3500ms, failover.quarantineAfter: 0, failover.quarantineDuration: 1m, placement.preempt: true, placement.link: 1GiB}
vms:
  - {name: vm1, owner: node1}
faultRates: {loss: 0.2298751041190718, doubling: 0.004363152257198755, delay: 0.16391877132901256, delayBy: 2.08241538s}
timeline:
  - {at: 9.518768035s, secondNetwork: {node: node3, up: false}}
  - {at: 9.853888858s, network: {node: node3, up: false}}
  - {at: 10.635488949s, secondNetwork: {node: node3, up: true}}
  - {at: 11.539576896s, reinstall: {node: node2}}
repairAt: 105s
