name: no VM is stopped for a restart while the VM that it starts after has no host
nodes: {count: 5}
registrations: true
atomicSwitchOver: true
secondNetwork: true
settings: {health.restartAfter: 30s}
vms:
  - {name: sql, owner: node5, possibleOwners: [node5]}
  - {name: web, owner: node2, liveMigratable: false, startAfter: [sql]}
timeline:
  - {at: 20s, power: {node: node5, on: false}}
  - {at: 50s, restartVm: {vm: web}}
  - {at: 55s, migrate: {vm: web, type: quick}}
  - {at: 60s, migrate: {vm: web, type: restart}}
  - {at: 65s, drain: {node: node2, force: true, immovable: shut-down}}
  - {at: 3m, resume: {node: node2}}
  - {at: 3m10s, probe: {node: node2, level: critical}}
  - {at: 6m, network: {node: node2, up: false}}
  - {at: 8m, network: {node: node2, up: true}}
until: 9m
expect:
  vms: {web: {node: [node2], state: running, restarts: 0}}
