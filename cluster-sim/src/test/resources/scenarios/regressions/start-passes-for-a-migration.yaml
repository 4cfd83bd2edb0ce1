# The role reaches the patched host while it is off, by the evacuation of another node, and a person starts it there.
name: a role that has only started on a patched host does not prove migrations
seed: 7964097
nodes:
  - {name: node1}
  - {name: node2}
  - {name: node3}
servers: 3
driftPpm: 400
registrations: true
atomicSwitchOver: true
secondNetwork: false
settings: {lease.duration: 3s500ms, lease.pauseBefore: 1s, failover.quarantineAfter: 0, failover.quarantineDuration: 1m, health.emptyOnFault: false}
windowsCluster: {nodes: [node1, node2, node3], storage: san, roles: [{name: role1, owner: node2, memory: 1GiB}, {name: role2, owner: node1, memory: 1GiB}]}
timeline:
  - {at: 1s, badPatch: {effect: no-migration}}
  - {at: 10s, startMaintenance: {immovable: save, limit: 240s}}
  - {at: 10s, ambush: {when: rebooting, then: [{at: 6.299351705s, byHand: {vm: role1, action: turn-off}}, {at: 328.299351705s, byHand: {vm: role1, action: start}}]}}
  - {at: 96.357583487s, probe: {node: node2, level: critical}}
repairAt: 565s
