# A lesser VM starts in the room that a preemption has made, before the host has reported all of it.
name: room-of-a-preemption
seed: 7
nodes:
  - {name: node1, memory: 8GiB}
  - {name: node2, memory: 8GiB}
  - {name: node3, memory: 8GiB}
  - {name: node4, memory: 8GiB}
  - {name: node5, memory: 8GiB}
  - {name: node6, memory: 8GiB}
  - {name: node7, memory: 8GiB}
servers: 5
driftPpm: 400
registrations: false
atomicSwitchOver: false
secondNetwork: false
featureLevel: 5
settings: {failover.quarantineAfter: 0, failover.quarantineDuration: 1m, placement.preempt: true}
vms:
  - {name: vm1, memory: 2GiB, maxRestarts: 15, maxRelocates: 15, readyAfter: 4s, owner: node1}
  - {name: vm2, priority: low, maxRestarts: 15, maxRelocates: 15, startAfter: vm1, readyAfter: 3s, owner: node2}
  - {name: vm3, memory: 2GiB, maxRestarts: 15, maxRelocates: 15, readyAfter: 4s, owner: node3}
  - {name: vm4, priority: high, maxRestarts: 15, maxRelocates: 15, owner: node4}
  - {name: vm5, memory: 3GiB, priority: low, maxRestarts: 15, maxRelocates: 15, readyAfter: 4s, owner: node5}
  - {name: vm6, memory: 3GiB, priority: high, maxRestarts: 15, maxRelocates: 15, readyAfter: 2s, owner: node6}
  - {name: vm7, memory: 2GiB, priority: high, maxRestarts: 15, maxRelocates: 15, readyAfter: 3s, owner: node7}
  - {name: vm8, maxRestarts: 15, maxRelocates: 15, readyAfter: 4s, owner: node1}
  - {name: vm9, memory: 3GiB, priority: low, maxRestarts: 15, maxRelocates: 15, startAfter: vm1, readyAfter: 4s, owner: node3}
  - {name: vm10, memory: 2GiB, priority: low, maxRestarts: 15, maxRelocates: 15, readyAfter: 1s, owner: node7}
  - {name: vm11, priority: high, maxRestarts: 15, maxRelocates: 15, readyAfter: 3s, owner: node5}
  - {name: vm12, priority: low, maxRestarts: 15, maxRelocates: 15, readyAfter: 1s, owner: node6}
timeline:
  - {at: 98.626252239s, renewals: {node: node2, up: false}}
  - {at: 101.783117529s, renewals: {node: node2, up: true}}
  - {at: 111.84526969s, listGuests: {node: node6, extent: all}}
  - {at: 194.938987988s, partition: {groups: [[node5, node6, node7], [node1, node2, node3, node4]]}}
repairAt: 214s
