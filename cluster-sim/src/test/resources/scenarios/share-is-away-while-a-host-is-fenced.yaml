name: a fenced host keeps its guest while no other host reaches the share
nodes: {count: 3}
settings: {health.storageWait: 10s}
vms:
  - {name: sql, owner: node2, share: vms}
  - {name: web, owner: node3, share: vms}
timeline:
  - {at: 20s, share: {node: node1, name: vms, state: hung}}
  - {at: 20s, share: {node: node2, name: vms, state: hung}}
  - {at: 20s, share: {node: node3, name: vms, state: hung}}
  - {at: 60s, partition: {groups: [[node1, node3], [node2]]}}
  - {at: 100s, heal: {}}
  - {at: 130s, share: {node: node1, name: vms, state: reached}}
  - {at: 130s, share: {node: node2, name: vms, state: reached}}
  - {at: 130s, share: {node: node3, name: vms, state: reached}}
until: 3m
expect:
  vms:
    sql: {node: [node2], state: running, restarts: 0}
    web: {node: [node3], state: running, restarts: 0}
