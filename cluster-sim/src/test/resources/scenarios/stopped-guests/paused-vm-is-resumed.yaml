name: a VM that is resumed as a drain begins is migrated, not saved
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
vms:
  - {name: lab, owner: node1, share: vms}
timeline:
  - {at: 20s, byHand: {vm: lab, action: pause}}
  - {at: 30s, drain: {node: node1}}
  - {at: 34s, start: {vm: lab}}
until: 2m
expect:
  vms: {lab: {state: running, restarts: 0, migrations: 1}}
