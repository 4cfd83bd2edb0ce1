name: a VM that is added from a stale registration starts from its current configuration
nodes: [{name: node1}, {name: node2}, {name: files, witness: true}]
registrations: true
atomicSwitchOver: true
settings: {lease.duration: 3500ms}
vms:
  - {name: db, owner: node2}
timeline:
  - {at: 30s, files: {vm: db, action: checkpoint}}
  - {at: 60s, network: {node: node2, up: false}}
  - {at: 120s, network: {node: node2, up: true}}
  - {at: 150s, stop: {vm: db}}
  - {at: 160s, remove: {vm: db}}
  - {at: 165s, power: {node: node1, on: false}}
  - {at: 190s, add: {vm: db, node: node2}}
  - {at: 250s, power: {node: node1, on: true}}
until: 6m
expect:
  vms: {db: {state: running, node: node1}}
