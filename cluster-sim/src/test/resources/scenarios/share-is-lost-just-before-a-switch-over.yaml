name: the source keeps a guest whose disks the target cannot open
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
settings: {health.storageWait: 10s, migrationBandwidth: 200MiB, attemptsPerStep: 1}
vms:
  - {name: sql, owner: node2, share: vms, memory: 1GiB}
  - {name: web, owner: node3, share: vms}
timeline:
  - {at: 20s, migrate: {vm: sql, to: node1}}
  - {at: 22s, share: {node: node1, name: vms, state: hung}}
  - {at: 22s, share: {node: node2, name: vms, state: hung}}
  - {at: 22s, share: {node: node3, name: vms, state: hung}}
  - {at: 70s, share: {node: node1, name: vms, state: reached}}
  - {at: 70s, share: {node: node2, name: vms, state: reached}}
  - {at: 70s, share: {node: node3, name: vms, state: reached}}
until: 2m
expect:
  vms:
    sql: {node: [node2], state: running, restarts: 0}
    web: {node: [node3], state: running, restarts: 0}
