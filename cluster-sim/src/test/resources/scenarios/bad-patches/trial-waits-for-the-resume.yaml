name: a host whose turn was cancelled is proven once a person resumes it
registrations: true
atomicSwitchOver: true
nodes: {count: 3}
vms:
  - {name: a, owner: node1, share: vms}
  - {name: b, owner: node2, share: vms, memory: 2GiB}
  - {name: c, owner: node3, share: vms, memory: 1GiB}
timeline:
  - {at: 1s, updateTimes: {update: 10s, reboot: 1m}}
  - {at: 10s, startMaintenance: {}}
  - {at: 70s, cancelMaintenance: {}}
  - {at: 4m, resume: {node: node1, failback: none}}
until: 5m
expect:
  update: {done: [node1], migratedBack: [node1]}
  vms: {a: {node: node1}}
