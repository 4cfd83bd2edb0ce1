name: a migration is cancelled when its target loses the share
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
settings: {health.storageWait: 10s, migrationBandwidth: 10MiB, attemptsPerStep: 1}
vms:
  - {name: sql, owner: node2, share: vms, memory: 1GiB}
  - {name: web, owner: node3, share: vms}
timeline:
  - {at: 20s, migrate: {vm: sql, to: node1}}
  - {at: 21s, share: {node: node1, name: vms, state: hung}}
  - {at: 100s, share: {node: node1, name: vms, state: reached}}
until: 3m
expect:
  vms:
    sql: {node: [node2], state: running, restarts: 0}
    web: {node: [node3], state: running, restarts: 0}
