name: a host that has died returns, and tells its last poll
seed: 7
nodes:
  - {name: node1}
  - {name: node2}
  - {name: node3, witness: true}
servers: 3
driftPpm: 200
registrations: true
atomicSwitchOver: true
secondNetwork: false
settings: {lease.duration: 3s500ms, lease.pauseBefore: 1s, failover.quarantineAfter: 0}
vms:
  - {name: db, owner: node1}
timeline:
  - {at: 30s, power: {node: node1, on: false}}
  - {at: 120s, power: {node: node1, on: true}}
until: 520s
