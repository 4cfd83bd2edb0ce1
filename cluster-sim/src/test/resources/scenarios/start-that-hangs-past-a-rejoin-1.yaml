# The agent gives the start up, is asked to stop the VM, and rejoins since it was frozen for longer than its lease: what
# it has asked its hypervisor for is still to come.
name: a start that hangs and comes through after its node has rejoined is undone
nodes: {count: 3, memory: 64GiB, cpus: 16}
settings: {lease.duration: 3500ms}
vms:
  - {name: vm1, memory: 4GiB, owner: node1, state: off, possibleOwners: [node1]}
  - {name: vm2, memory: 4GiB, owner: node1, state: running, possibleOwners: [node1]}
timeline:
  - {at: 60s, hangNextCall: {node: node1, for: 30s}}
  - {at: 60s, start: {vm: vm1}}
  - {at: 63s, stop: {vm: vm1, off: true}}
  - {at: 70500ms, renewals: {node: node1, up: false}, process: {node: node1, action: freeze}}
  - {at: 78s, renewals: {node: node1, up: true}, process: {node: node1, action: thaw}}
until: 200s
expect:
  vms: {vm1: {state: off}, vm2: {state: running}}
