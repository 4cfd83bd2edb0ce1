name: a VM that becomes highly available while its host shuts down is not left to Hyper-V
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
settings: {lease.duration: 3500ms}
vms:
  - {name: db, owner: node1, memory: 1GiB}
  - {name: large, owner: node1, memory: 32GiB}
timeline:
  - {at: 20s, passThrough: {vm: db, attached: true}}
  - {at: 35s, passThrough: {vm: db, attached: false}}
  - {at: 35.1s, shutdown: {node: node1}}
until: 240s
expect:
  vms: {db: {state: running, restarts: 0, migrations: 1}}
