name: a failover is tried although no host can check the share
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
settings: {health.storageWait: 10s}
vms:
  - {name: sql, owner: node1, share: vms}
timeline:
  - {at: 20s, share: {node: node2, name: vms, state: denied}}
  - {at: 20s, share: {node: node3, name: vms, state: denied}}
  - {at: 60s, power: {node: node1, on: false}}
until: 2m
expect:
  vms:
    sql: {node: [node2, node3], state: running, restarts: 1}
