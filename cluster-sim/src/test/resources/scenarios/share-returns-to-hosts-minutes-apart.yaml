name: after an outage of all hosts, each has five minutes to reconnect
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
settings: {health.storageWait: 10s}
vms:
  - {name: sql, owner: node2, share: vms}
  - {name: web, owner: node3, share: vms}
timeline:
  - {at: 20s, share: {node: node1, name: vms, state: hung}}
  - {at: 20s, share: {node: node2, name: vms, state: hung}}
  - {at: 20s, share: {node: node3, name: vms, state: hung}}
  - {at: 80s, share: {node: node1, name: vms, state: reached}}
  - {at: 370s, share: {node: node2, name: vms, state: reached}}
until: 8m
expect:
  vms:
    sql: {node: [node2], state: running, restarts: 0}
    web: {node: [node1, node2], state: running, restarts: 1}
