# A group fails back to a node that one member could not move to, and is split again.
name: group-fails-back-to-a-refusal
seed: 930345
nodes:
  - {name: node1, memory: 12GiB}
  - {name: node2, memory: 12GiB}
  - {name: node3, memory: 13GiB}
  - {name: node4, memory: 5GiB}
servers: 3
driftPpm: 400
registrations: false
atomicSwitchOver: false
secondNetwork: true
featureLevel: 5
settings: {failover.failback: immediate, failover.quarantineAfter: 0, failover.quarantineDuration: 1m, placement.balance: automatic}
racks:
  - {name: rack1, site: site1, nodes: [node4]}
  - {name: rack2, nodes: [node2, node3]}
vms:
  - {name: vm1, memory: 3GiB, priority: low, maxRestarts: 15, maxRelocates: 15, readyAfter: 4s, owner: node1}
  - {name: vm2, memory: 2GiB, maxRestarts: 15, maxRelocates: 15, startAfter: vm1, readyAfter: 3s, owner: node4}
  - {name: vm3, memory: 1GiB, preferredOwners: node3, maxRestarts: 15, maxRelocates: 15, readyAfter: 3s, owner: node2}
  - {name: vm4, memory: 3GiB, maxRestarts: 15, maxRelocates: 15, readyAfter: 3s, owner: node2}
  - {name: vm5, memory: 3GiB, preferredOwners: node3, maxRestarts: 15, maxRelocates: 15, readyAfter: 1s, owner: node1, state: off}
rules:
  - {name: rule0, type: together, vms: [vm4, vm2], enforced: false}
  - {name: rule1, type: together, vms: [vm4, vm3]}
  - {name: rule2, type: separate, vms: [vm2, vm5]}
faults:
  - {vm: vm1, stopFails: 4, onlyOn: [node1]}
  - {vm: vm3, migrateFails: 2}
  - {vm: vm5, stopFails: 2}
repairAt: 93s
