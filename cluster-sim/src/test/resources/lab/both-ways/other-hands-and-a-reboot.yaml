name: VMs are moved and saved by hand, and Windows reboots a host without the hook
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
settings: {lease.toleratedInterruption: 10s, lease.pauseBefore: 1s}
vms:
  - {name: moved, share: vms, owner: node2}
  - {name: saved, share: vms, owner: node3}
  - {name: rebooted, share: vms, owner: node1, possibleOwners: node1}
timeline:
  - {at: 20s, moveByHand: {vm: moved, to: node3}, byHand: {vm: saved, action: save}}
  - {at: 25s, guestShutdown: {vm: rebooted}}
  - {at: 35s, process: {node: node1, action: stop}}
  - {at: 42s, power: {node: node1, on: false}}
  - {at: 45s, power: {node: node1, on: true}}
until: 3m
expect:
  vms: {moved: {state: running, restarts: 0}, saved: {state: saved}, rebooted: {state: running, restarts: 0}}
