name: a host's shutdown saves the VMs that are still migrating or queued when its time runs out
nodes: {count: 3, memory: 512GiB}
registrations: true
atomicSwitchOver: true
vms:
  - {name: sql, owner: node1, share: vms, memory: 128GiB}
  - {name: erp, owner: node1, share: vms, memory: 64GiB}
  - {name: crm, owner: node1, share: vms, memory: 64GiB}
  - {name: mail, owner: node1, share: vms, memory: 64GiB}
timeline:
  - at: 5s
    slowMigration: [{vm: sql, takes: 10m}, {vm: erp, takes: 10m}, {vm: crm, takes: 10m}, {vm: mail, takes: 10m}]
    slowShutdown: {vm: sql, takes: 3m}
  - {at: 20s, shutdown: {node: node1}}
until: 9m
expect:
  vms:
    sql: {state: running, node: [node2, node3], restarts: 0}
    erp: {state: running, node: [node2, node3], restarts: 0}
    crm: {state: running, node: [node2, node3], restarts: 0}
    mail: {state: running, node: [node2, node3], restarts: 0}
  fenced: []
