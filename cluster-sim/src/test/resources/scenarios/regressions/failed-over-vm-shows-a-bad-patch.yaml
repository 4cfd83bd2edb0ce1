# vm2 fails over to the updated host, and cannot start there. The other host must not get that patch.
name: a failed over VM shows a bad patch
seed: 7820029
nodes:
  - {name: node1}
  - {name: node2, fencing: device}
  - {name: node3, witness: true}
servers: 3
driftPpm: 400
registrations: true
atomicSwitchOver: true
secondNetwork: false
settings: {lease.duration: 12s250ms, failover.quarantineAfter: 0, failover.quarantineDuration: 1m}
vms:
  - {name: vm2, memory: 3GiB, readyAfter: 1m2s, owner: node2}
  - {name: vm4, memory: 3GiB, readyAfter: 1m22s, owner: node1}
timeline:
  - {at: 1s, badPatch: {effect: no-start}}
  - {at: 10s, maintenance: {immovable: shut-down, limit: 240s, maxFailures: 0}}
  - {at: 90.316076875s, power: {node: node2, on: false}}
  - {at: 122.806625389s, power: {node: node2, on: true}}
repairAt: 664s
