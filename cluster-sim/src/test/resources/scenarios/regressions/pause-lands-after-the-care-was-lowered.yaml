# An agent's call to pause vm1 hangs, and takes effect after the agent has restarted and the care was lowered.
name: pause lands after the care was lowered
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
settings: {lease.duration: 3500ms}
vms: [{name: vm1, owner: node1}]
timeline:
  - {at: 9s, disarm: {}}
  - {at: 10s, hangNextCall: {node: node1, for: 30s}, network: {node: node1, up: false}}
  - {at: 14s, network: {node: node1, up: true}}
  - {at: 20s, process: {node: node1, action: restart}}
  - {at: 25s, set: {vm: vm1, care: moved}}
until: 90s
expect:
  vms: {vm1: {node: node1, state: running, restarts: 0}}
