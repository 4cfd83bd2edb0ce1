name: all hosts lose the share for a moment, and then one for long
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
settings: {lease.toleratedInterruption: 10s, lease.pauseBefore: 1s, health.storageWait: 20s}
vms:
  - {name: a, share: vms, owner: node1, preferredOwners: [node1, node3], failback: none}
  - {name: b, share: vms, owner: node2}
timeline:
  - {at: 20s, storage: [{node: node1, up: false}, {node: node2, up: false}, {node: node3, up: false}]}
  - {at: 30s, storage: [{node: node1, up: true}, {node: node2, up: true}, {node: node3, up: true}]}
  - {at: 45s, storage: {node: node1, up: false}}
until: 4m
expect:
  vms: {a: {state: running, restarts: 1}, b: {state: running, restarts: 0}}
