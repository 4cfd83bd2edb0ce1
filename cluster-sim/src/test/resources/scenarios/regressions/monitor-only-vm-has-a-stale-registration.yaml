# Drover does not move the configuration of such a VM, so the status must not promise that.
name: the stale registration of a monitor-only VM goes once its protection is raised
seed: 7886092
nodes:
  - {name: node1}
  - {name: node2}
  - {name: node3}
servers: 3
driftPpm: 400
registrations: true
atomicSwitchOver: true
secondNetwork: false
settings: {lease.duration: 3500ms, failover.quarantineAfter: 0, failover.quarantineDuration: 1m}
vms:
  - {name: vm2, memory: 1GiB, owner: node1}
timeline:
  - {at: 8.263808465s, remove: {vm: vm2}}
  - {at: 8.832226446s, power: {node: node3, on: false}}
  - {at: 9.590393163s, power: {node: node1, on: false}}
  - {at: 12.583376093s, forceQuorum: {}}
  - {at: 52.415711637s, add: {vm: vm2, memory: 1GiB}}
  - {at: 75.69711175s, set: {vm: vm2, care: watched}}
repairAt: 172s
