# The call that begins a transfer waits in the hypervisor, and takes effect after the next agent has taken the VM back.
name: transfer-after-its-attempt
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
settings: {lease.duration: 3500ms}
vms:
  - {name: web, memory: 4GiB, owner: node1}
timeline:
  - {at: 10s, hangNextCall: {node: node1, for: 15s}, migrate: {vm: web, to: node2}}
  - {at: 12s, process: {node: node1, action: restart}}
until: 90s
expect:
  vms:
    web: {node: node2, state: running, restarts: 0}
