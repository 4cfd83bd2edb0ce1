# Both are cut off from the forced quorum. The replica has not failed over, so the VM runs once.
name: the last host restores its VM in the old cluster, beside the replica's host
seed: 7883401
nodes:
  - {name: node1}
  - {name: node2}
  - {name: node3}
servers: 3
driftPpm: 400
registrations: true
atomicSwitchOver: true
secondNetwork: false
settings: {lease.duration: 17s250ms, lease.pauseBefore: 6s}
vms:
  - {name: vm2, memory: 1GiB, care: moved, owner: node1, replica: node3}
timeline:
  - {at: 13.958858038s, shutdown: {node: node3}}
  - {at: 36.669268202s, shutdown: {node: node2}}
  - {at: 68.33960899s, shutdown: {node: node1}}
  - {at: 128.33960899s, power: {node: node2, on: true}}
  - {at: 169.33960899s, forceQuorum: {node: node2}}
  - {at: 229.33960899s, partition: {groups: [[node1, node3], [node2]]}}
  - {at: 229.33960899s, power: {node: node1, on: true}}
  - {at: 245.516094997s, power: {node: node3, on: true}}
repairAt: 329.023380962s
