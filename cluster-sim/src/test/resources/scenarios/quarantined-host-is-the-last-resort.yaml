name: a quarantined host takes the VMs that no other host can
nodes: {count: 4}
registrations: true
atomicSwitchOver: true
settings: {failover.quarantineAfter: 2}
vms:
  - {name: till, owner: node2, possibleOwners: [node2, node4]}
timeline:
  - {at: 20s, power: {node: node4, on: false}}
  - {at: 60s, power: {node: node4, on: true}}
  - {at: 100s, power: {node: node4, on: false}}
  - {at: 140s, power: {node: node4, on: true}}
  - {at: 4m, power: {node: node2, on: false}}
until: 8m
expect:
  vms: {till: {state: running, node: node4, restarts: 1}}
  nodes: {node4: {state: quarantined}}
  maxOutage: {till: 2m}
