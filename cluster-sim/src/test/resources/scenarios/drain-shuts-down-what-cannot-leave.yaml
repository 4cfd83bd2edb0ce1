name: a VM that a drain has shut down waits for its host, although another has room
nodes: {count: 3}
vms:
  - {name: legacy, owner: node1, liveMigratable: false}
timeline:
  - {at: 30s, drain: {node: node1, immovable: shut-down}}
  - {at: 60s, reboot: {node: node1}}
  - {at: 300s, resume: {node: node1}}
until: 400s
expect:
  vms: {legacy: {node: node1, state: running, restarts: 1, migrations: 0}}
