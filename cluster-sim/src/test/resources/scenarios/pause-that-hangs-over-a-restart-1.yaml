name: a pause that takes effect after its agent was restarted is undone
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
  - {at: 66s, process: {node: node1, action: restart}}
until: 120s
expect:
  vms: {vm1: {node: [node1], state: running, restarts: 0}}
  nodes: {node1: {state: up}}
  maxOutage: {vm1: 12s}
  fenced: []
