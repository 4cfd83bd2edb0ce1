name: an agent stays idle when a VM's configuration returns to the folder of its stale registration
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
vms:
  - {name: db, owner: node1}
timeline:
  - {at: 1s, files: {vm: db, action: checkpoint}}
  - {at: 1s, fileServer: {keeps: 40s, closes: true}}
  - {at: 5s, network: {node: node1, up: false}}
  - {at: 63s, network: {node: node1, up: true}}
  - {at: 76s, files: {vm: db, action: move-home}}
until: 2m
expect:
  vms: {db: {state: running, restarts: 1}}
