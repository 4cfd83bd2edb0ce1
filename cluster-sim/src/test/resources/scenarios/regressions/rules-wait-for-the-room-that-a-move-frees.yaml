# vm3 leaves the full node2, which then has room for the group that prefers it.
name: a group is not moved away from a host whose room has just been freed
seed: 7941408
nodes:
  - {name: node1, memory: 5GiB, fencing: device}
  - {name: node2, memory: 15GiB, fencing: device}
  - {name: node3, memory: 6GiB, fencing: device}
  - {name: node4, memory: 8GiB}
  - {name: node5, memory: 5GiB}
  - {name: node6, memory: 9GiB, fencing: device}
servers: 5
driftPpm: 400
registrations: true
atomicSwitchOver: true
secondNetwork: true
settings: {failover.failback: immediate, placement.preempt: true}
vms:
  - {name: vm1, priority: low, readyAfter: 2s, owner: node2}
  - {name: vm2, memory: 3GiB, readyAfter: 1s, owner: node5}
  - {name: vm3, preferredOwners: node4, readyAfter: 4s, owner: node2}
  - {name: vm4, memory: 2GiB, priority: high, possibleOwners: 'node3,node6', startAfter: vm3, readyAfter: 2s, owner: node3, state: off}
  - {name: vm5, memory: 1GiB, preferredOwners: node2, readyAfter: 1s, owner: node1}
  - {name: vm6, memory: 1GiB, priority: high, readyAfter: 2s, owner: node1}
  - {name: vm7, readyAfter: 2s, owner: node2}
  - {name: vm8, memory: 3GiB, readyAfter: 3s, owner: node2}
rules:
  - {name: rule0, type: separate, vms: [vm3, vm5]}
  - {name: rule1, type: together, vms: [vm1, vm8, vm5]}
timeline:
  - {at: 1s, updateTimes: {update: 41s, reboot: 83s}}
  - {at: 53.164417983s, maintenance: {immovable: save, limit: 36s, maxFailures: 3}}
  - {at: 66.291701264s, drain: {node: node6}}
  - {at: 68.955199255s, resume: {node: node6, failback: none}}
  - {at: 100.396663115s, leaderChange: {}}
  - {at: 119.91430313s, leaderChange: {}}
  - {at: 121.438170675s, leaderChange: {}}
  - {at: 136.413501426s, drain: {node: node2}}
  - {at: 141.802454046s, resume: {node: node2}}
  - {at: 148.396265045s, reboot: {node: node3}}
repairAt: 263s
