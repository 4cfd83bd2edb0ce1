name: guests that were saved for their lease wait for the share like paused ones
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
settings: {health.storageWait: 10s}
vms:
  - {name: sql, owner: node2, share: vms}
  - {name: web, owner: node3, share: vms}
timeline:
  - {at: 20s, partition: {groups: [[node1], [node2], [node3]]}}
  - {at: 60s, share: {node: node1, name: vms, state: lost}}
  - {at: 60s, share: {node: node2, name: vms, state: lost}}
  - {at: 60s, share: {node: node3, name: vms, state: lost}}
  - {at: 65s, heal: {}}
  - {at: 180s, share: {node: node1, name: vms, state: reached}}
  - {at: 300s, share: {node: node2, name: vms, state: reached}}
until: 10m
expect:
  vms:
    sql: {node: [node2], state: running, restarts: 0}
    web: {node: [node1, node2], state: running, restarts: 1}
