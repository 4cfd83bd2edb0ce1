name: guests keep their memory whichever error each host gets for the share
nodes: {count: 3}
settings: {health.storageWait: 10s}
vms:
  - {name: sql, owner: node1, share: vms}
timeline:
  - {at: 20s, share: {node: node1, name: vms, state: lost}}
  - {at: 20s, share: {node: node2, name: vms, state: error}}
  - {at: 20s, share: {node: node3, name: vms, state: hung}}
  - {at: 120s, share: {node: node3, name: vms, state: reached}}
  - {at: 122s, share: {node: node2, name: vms, state: reached}}
  - {at: 124s, share: {node: node1, name: vms, state: reached}}
until: 3m
expect:
  vms:
    sql: {node: [node1], state: running, restarts: 0}
