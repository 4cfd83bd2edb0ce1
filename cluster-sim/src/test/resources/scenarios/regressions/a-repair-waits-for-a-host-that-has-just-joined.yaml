# node1 has joined, but vm1's record does not say so yet. If vm7 moved instead, a failback would return it.
name: a rule repair waits for a host that has just joined
seed: 76400873
nodes:
  - {name: node1, memory: 14GiB, fencing: device}
  - {name: node2, memory: 10GiB}
  - {name: node3, memory: 14GiB, fencing: device}
  - {name: node4, memory: 13GiB, fencing: device}
servers: 3
driftPpm: 400
registrations: true
atomicSwitchOver: true
secondNetwork: false
settings: {lease.duration: 3500ms, failover.failback: immediate, failover.startsPerNode: 1, failover.quarantineDuration: 1m}
racks:
  - {name: rack1, site: site1, nodes: [node1, node2]}
  - {name: rack2, nodes: [node3, node4]}
vms:
  - {name: vm1, memory: 1GiB, priority: low, preferredOwners: node3, readyAfter: 4s, owner: node1}
  - {name: vm2, memory: 2GiB, preferredOwners: node1, readyAfter: 3s, owner: node2}
  - {name: vm3, readyAfter: 4s, owner: node1}
  - {name: vm4, memory: 1GiB, preferredOwners: node4, startAfter: vm3, owner: node4}
  - {name: vm5, priority: high, owner: node1}
  - {name: vm6, owner: node4, state: off}
  - {name: vm7, memory: 2GiB, priority: high, startAfter: vm4, readyAfter: 3s, owner: node3}
  - {name: vm8, memory: 2GiB, priority: high, startAfter: vm6, owner: node4}
  - {name: vm9, memory: 1GiB, priority: low, preferredOwners: node3, readyAfter: 4s, owner: node1}
  - {name: vm10, memory: 1GiB, priority: low, readyAfter: 4s, owner: node2}
rules:
  - {name: rule0, type: together, vms: [vm6, vm7, vm1]}
until: 1m
