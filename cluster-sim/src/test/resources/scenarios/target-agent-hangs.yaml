name: the guest stays on its source when the target's agent hangs during the copy
nodes: {count: 4}
settings: {lease.duration: 3500ms}
vms:
  - {name: a, memory: 8GiB, owner: node1, possibleOwners: [node1, node4]}
timeline:
  - {at: 30s, migrate: {vm: a, to: node4}}
  - {at: 34.2s, renewals: {node: node4, up: false}, process: {node: node4, action: freeze}}
until: 90s
expect:
  vms: {a: {node: [node1], state: running, restarts: 0}}
  maxOutage: {a: 1s}
