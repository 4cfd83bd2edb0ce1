name: a paused guest whose VM has run elsewhere is not resumed when the VM is removed and added again
nodes: {count: 5}
registrations: true
atomicSwitchOver: true
vms:
  - {name: db, memory: 1GiB, owner: node5}
timeline:
  - {at: 1s, fileServer: {keeps: 2h, closes: true}}
  - {at: 5s, network: {node: node5, up: false}}
  - {at: 44s, remove: {vm: db}}
  - {at: 45s, network: {node: node5, up: true}}
  - {at: 46s, crash: {vm: db}}
  - {at: 49s, add: {vm: db, memory: 1GiB}}
until: 90s
expect:
  vms: {db: {node: [node5], state: paused}}
