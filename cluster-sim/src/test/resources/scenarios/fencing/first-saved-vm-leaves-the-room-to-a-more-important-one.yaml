name: a live host saves its guests in any order, and the only room still goes to the most important VM
seed: 4
nodes: [{name: node1, memory: 4GiB}, {name: node2}, {name: files, witness: true}]
registrations: true
atomicSwitchOver: true
vms:
  - {name: db, memory: 3GiB, priority: high, owner: node2, share: vms}
  - {name: test1, memory: 3GiB, priority: low, owner: node2, share: vms}
  - {name: test2, memory: 3GiB, priority: low, owner: node2, share: vms}
timeline:
  - {at: 30s, process: {node: node2, action: kill}}
until: 2m
expect:
  vms: {db: {node: node1, state: running}}
