name: a request to turn a VM off is taken back when its storage returns first
nodes: {count: 3}
settings: {health.storageWait: 10s}
vms:
  - {name: sql, owner: node1, share: vms}
timeline:
  - {at: 20s, share: {node: node1, name: vms, state: lost}}
  - {at: 32s, coordinationLink: {node: node1, up: false}}
  - {at: 45s, share: {node: node1, name: vms, state: reached}}
  - {at: 70s, coordinationLink: {node: node1, up: true}}
until: 2m
expect:
  vms:
    sql: {node: [node1], state: running, restarts: 0}
