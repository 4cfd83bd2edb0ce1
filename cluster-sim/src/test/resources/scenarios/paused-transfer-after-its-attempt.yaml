# As in transfer-after-its-attempt, but the source pauses the guest for its lease while the late transfer runs.
name: paused-transfer-after-its-attempt
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
settings: {lease.duration: 3500ms}
vms:
  - {name: web, memory: 4GiB, owner: node1}
timeline:
  - {at: 10s, hangNextCall: {node: node1, for: 15s}, migrate: {vm: web, to: node2}}
  - {at: 12s, process: {node: node1, action: restart}}
  - {at: 27s, renewals: {node: node1, up: false}, process: {node: node1, action: kill}}
  - {at: 33s, renewals: {node: node1, up: true}, process: {node: node1, action: restart}}
until: 90s
expect:
  vms:
    web: {node: node2, state: running, restarts: 0}
