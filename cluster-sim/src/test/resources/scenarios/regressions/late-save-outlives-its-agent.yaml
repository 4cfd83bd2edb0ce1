# A call to save vm1 hangs, its move is cancelled, and the agent restarts. The next agent must undo the late save.
name: late save outlives its agent
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
settings: {lease.duration: 3500ms}
vms: [{name: vm1, owner: node1}]
timeline:
  - {at: 10s, hangNextCall: {node: node1, for: 20s}, migrate: {vm: vm1, to: node2, type: quick}}
  - {at: 12s, cancel: {vm: vm1}}
  - {at: 15s, process: {node: node1, action: restart}}
until: 90s
expect:
  vms: {vm1: {node: node1, state: running, restarts: 0}}
