# The host was unreachable all along, although nobody coordinated until 9 ms before the write.
name: a new coordinator fences an unguarded, unreachable host at once
seed: 4101043
nodes:
  - {name: node1}
  - {name: node2}
  - {name: node3}
  - {name: node4}
  - {name: node5}
  - {name: node6}
  - {name: node7}
  - {name: node8}
servers: 5
driftPpm: 400
registrations: true
atomicSwitchOver: true
secondNetwork: false
settings: {lease.duration: 17s250ms, lease.pauseBefore: 6s}
vms:
  - {name: vm2, owner: node8}
timeline:
  - {at: 44.222689474s, loseGuard: {node: node8, hangs: true}, process: {node: node8, action: freeze}}
  - {at: 87.652988535s, coordination: {up: false}}
  - {at: 88.753111127s, network: {node: node8, up: false}, process: {node: node5, action: kill}, wipeDisk: {node: node5}}
  - {at: 128.043083934s, coordination: {up: true}}
repairAt: 141s
