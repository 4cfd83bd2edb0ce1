# Room is made for a large VM of high priority, so the small one that would have fitted is not called safe.
name: room-goes-to-a-higher-priority
seed: 7200050
nodes:
  - {name: node1, memory: 8GiB}
  - {name: node2, memory: 8GiB, fencing: device}
  - {name: node3, memory: 8GiB}
servers: 3
driftPpm: 400
registrations: true
atomicSwitchOver: true
secondNetwork: false
featureLevel: 5
settings: {failover.quarantineAfter: 0, failover.quarantineDuration: 1m, placement.link: 1GiB}
vms:
  - {name: vm1, memory: 1GiB, priority: high, maxRestarts: 15, maxRelocates: 15, readyAfter: 4s, owner: node1}
  - {name: vm2, memory: 3GiB, priority: low, maxRestarts: 15, maxRelocates: 15, readyAfter: 3s, owner: node2}
  - {name: vm3, memory: 2GiB, priority: low, maxRestarts: 15, maxRelocates: 15, startAfter: vm1, readyAfter: 2s, owner: node3}
  - {name: vm4, memory: 3GiB, priority: high, maxRestarts: 15, maxRelocates: 15, readyAfter: 3s, owner: node1}
  - {name: vm5, memory: 1GiB, priority: high, maxRestarts: 15, maxRelocates: 15, readyAfter: 4s, owner: node3}
  - {name: vm6, memory: 2GiB, priority: high, maxRestarts: 15, maxRelocates: 15, readyAfter: 3s, owner: node2}
  - {name: vm7, memory: 3GiB, priority: high, maxRestarts: 15, maxRelocates: 15, readyAfter: 4s, owner: node3}
  - {name: vm8, memory: 3GiB, maxRestarts: 15, maxRelocates: 15, startAfter: vm2, owner: node1}
timeline:
  - {at: 9.51884329s, migrate: {vm: vm5}}
repairAt: 191s
