# A VM gives up its room for an important one. It does not then take the room of the VM that this one starts after.
name: preempted-vm-spares-a-dependency
seed: 431826
nodes:
  - {name: node1, memory: 6GiB, fencing: device}
  - {name: node2, memory: 6GiB, fencing: device}
  - {name: node3, memory: 6GiB, fencing: device}
servers: 3
driftPpm: 400
registrations: true
atomicSwitchOver: true
secondNetwork: false
featureLevel: 6
settings: {lease.duration: 12s250ms, failover.startsPerNode: 1, failover.quarantineDuration: 1m, placement.preempt: true, health.emptyOnFault: true}
vms:
  - {name: vm1, memory: 3GiB, priority: low, readyAfter: 4s, owner: node1}
  - {name: vm2, memory: 3GiB, priority: low, owner: node2, state: off}
  - {name: vm3, memory: 2GiB, priority: high, startAfter: vm1, owner: node3}
  - {name: vm4, memory: 1GiB, priority: low, startAfter: vm3, readyAfter: 2s, owner: node3}
  - {name: vm5, memory: 3GiB, readyAfter: 3s, owner: node1}
timeline:
  - {at: 15.773798459s, process: {node: node3, action: stop}}
  - {at: 16.192079322s, process: {node: node3, action: restart}}
  - {at: 20.68726242s, process: {node: node3, action: freeze}}
  - {at: 27.048930237s, power: {node: node2, on: false}}
  - {at: 28.397897562s, power: {node: node3, on: false}}
  - {at: 33.840650119s, process: {node: node3, action: thaw}}
  - {at: 33.97423502s, forceQuorum: {}}
  - {at: 58.209675564s, power: {node: node3, on: false}}
  - {at: 58.505433711s, power: {node: node2, on: false}}
  - {at: 61.505800843s, forceQuorum: {}}
  - {at: 64.081108722s, process: {node: node2, action: freeze}}
  - {at: 71.777703875s, power: {node: node1, on: false}}
  - {at: 71.937674341s, power: {node: node2, on: false}}
  - {at: 72.125571569s, coordinationLink: {node: node1, up: false}}
  - {at: 75.679606731s, forceQuorum: {}}
  - {at: 77.983760682s, coordinationLink: {node: node1, up: true}}
  - {at: 78.023304812s, process: {node: node3, action: stop}}
  - {at: 78.976664323s, power: {node: node1, on: true}}
  - {at: 83.196132892s, process: {node: node3, action: restart}}
  - {at: 84.343265737s, power: {node: node3, on: true}}
  - {at: 84.726171922s, power: {node: node2, on: true}}
  - {at: 86.466208516s, power: {node: node2, on: true}}
  - {at: 89.786677033s, process: {node: node2, action: thaw}}
  - {at: 93.269769597s, power: {node: node1, on: true}}
  - {at: 93.814487653s, power: {node: node3, on: true}}
  - {at: 96.500635451s, power: {node: node2, on: true}}
  - {at: 103.038342036s, power: {node: node3, on: true}}
  - {at: 103.051610055s, partition: {groups: [[node1, node3], [node2]]}}
  - {at: 120.840641048s, heal: {}}
  - {at: 124.152958967s, power: {node: node1, on: true}}
  - {at: 133.178293429s, process: {node: node1, action: freeze}}
  - {at: 135.174208452s, process: {node: node1, action: thaw}}
  - {at: 148.45767779s, process: {node: node3, action: restart}}
repairAt: 153s
