# The copy starts while the VM runs. A restart of its host's agent does not change that.
name: a VM fails over although a test restore runs
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
vms:
  - {name: db, owner: node1}
timeline:
  - {at: 10s, copy: {vm: db, node: node2}}
  - {at: 30s, runCopy: {vm: db, node: node2, on: true}}
  - {at: 40s, process: {node: node2, action: kill}}
  - {at: 41s, process: {node: node2, action: restart}}
  - {at: 55s, power: {node: node1, on: false}}
until: 100s
expect:
  vms: {db: {node: node3, state: running, restarts: 1}}
