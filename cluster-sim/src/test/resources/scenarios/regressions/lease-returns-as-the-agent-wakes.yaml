# The agent stalls on its way to pause a guest, which the guard then pauses. The lease returns the moment that it wakes.
name: an agent that wakes with a pause under way leaves the paused guest its memory
nodes: {count: 3}
settings: {lease.duration: 3500ms}
vms:
  - {name: web, owner: node2}
timeline:
  - {at: 9s, disarm: {}}
  - {at: 10s, freezeBeforeCall: {node: node2, for: 6s}}
  - {at: 10s, network: {node: node2, up: false}}
  - {at: 15s, network: {node: node2, up: true}}
until: 60s
expect:
  vms: {web: {state: running, node: node2, restarts: 0}}
