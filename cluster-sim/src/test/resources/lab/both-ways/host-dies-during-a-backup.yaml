name: a host dies during a backup, and returns
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
settings: {lease.toleratedInterruption: 10s, lease.pauseBefore: 1s}
vms:
  - {name: a, share: vms, owner: node1, preferredOwners: [node1, node2], failback: none}
  - {name: b, share: vms, owner: node3}
timeline:
  - {at: 20s, backup: {vm: a, for: 30s}}
  - {at: 25s, power: {node: node1, on: false}}
  - {at: 35s, crash: {vm: b}}
  - {at: 60s, power: {node: node1, on: true}}
until: 3m
expect:
  vms: {a: {state: running, restarts: 1}, b: {state: running, restarts: 1}}
  nodes: {node1: {state: up}}
