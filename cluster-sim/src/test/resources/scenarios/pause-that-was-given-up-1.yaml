# The hypervisor hangs when the lease is about to end. The agent gives its call up, the lease comes back, and only then
# does the guest pause: nobody wants that any more.
name: a pause that was given up takes effect when the lease is back
nodes: {count: 3, memory: 64GiB, cpus: 16}
settings: {lease.duration: 3500ms}
vms:
  - {name: vm1, memory: 4GiB, owner: node1, state: running}
timeline:
  - {at: 60s, hangNextCall: {node: node1, for: 12s}}
  - {at: 60s, network: {node: node1, up: false}}
  - {at: 60s, coordination: {up: false}}
  - {at: 63100ms, network: {node: node1, up: true}}
  - {at: 63500ms, coordination: {up: true}}
until: 120s
expect:
  vms: {vm1: {node: [node1], state: running, restarts: 0}}
  nodes: {node1: {state: up}}
  maxOutage: {vm1: 12s}
  fenced: []
