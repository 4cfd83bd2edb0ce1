# An agent's call to pause vm1 hangs, and takes effect after the care was lowered and the agent has restarted.
name: pause lands after lowered care and a restart
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
settings: {lease.duration: 3500ms}
vms: [{name: vm1, owner: node1}]
timeline:
  - {at: 9s, disarm: {}}
  - {at: 10s, hangNextCall: {node: node1, for: 30s}, network: {node: node1, up: false}}
  - {at: 14s, network: {node: node1, up: true}}
  - {at: 20s, set: {vm: vm1, care: moved}}
  - {at: 25s, process: {node: node1, action: restart}}
until: 90s
expect:
  vms: {vm1: {node: node1, state: running, restarts: 0}}
