name: a guest that escapes the fence of its silent host has no outage
seed: 9130375
nodes:
  - {name: node1}
  - {name: node2}
  - {name: node3}
  - {name: node4}
  - {name: node5}
servers: 5
driftPpm: 400
registrations: true
atomicSwitchOver: true
secondNetwork: false
settings: {lease.duration: 3s500ms, lease.pauseBefore: 1s, failover.quarantineAfter: 0, failover.quarantineDuration: 1m, health.emptyOnFault: false}
vms:
  - {name: vm2, memory: 3GiB, liveMigratable: false, owner: node4}
timeline:
  - {at: 62.170921669s, loseGuard: {node: node4, hangs: true}, process: {node: node4, action: freeze}}
  - {at: 62.170921669s, network: {node: node4, up: false}}
  - {at: 115.667233917s, process: {node: node2, action: restart}}
  - {at: 115.667233917s, process: {node: node4, action: restart}}
  - {at: 115.667233917s, process: {node: node5, action: restart}}
  - {at: 124.140368908s, network: {node: node4, up: true}}
repairAt: 231s
