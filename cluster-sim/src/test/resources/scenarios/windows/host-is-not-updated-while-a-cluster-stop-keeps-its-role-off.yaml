# The cluster is stopped two seconds after node1's resume, before the role that the update has shut down runs again.
name: a host does not count as updated while a stop of the cluster keeps its role off
seed: 9161002
nodes:
  - {name: node1}
  - {name: node2}
  - {name: node3}
servers: 3
driftPpm: 400
registrations: true
atomicSwitchOver: true
secondNetwork: false
windowsCluster: {nodes: [node1, node2], storage: san, roles: [{name: role1, owner: node1, memory: 1GiB}]}
timeline:
  - {at: 0s, possibleOwners: {vm: role1, nodes: [node1]}}
  - {at: 1s, updateTimes: {update: 15s, reboot: 22s}}
  - {at: 1s, ambush: {when: role-starting, then: [{at: 2.070250625s, possibleOwners: {vm: role1}}]}}
  - {at: 1s, ambush: {when: role-starting, then: [{at: 1.79859173s, stopCluster: {}}]}}
  - {at: 9s, set: {vm: role1, stopForMaintenance: true}}
  - {at: 10s, startMaintenance: {immovable: shut-down, limit: 240s, maxFailures: 1}}
  - {at: 233s, resume: {node: node1, failback: immediate}}
  - {at: 233s, resume: {node: node2, failback: immediate}}
  - {at: 233s, resume: {node: node3, failback: immediate}}
  - {at: 244s, startMaintenance: {immovable: shut-down, limit: 240s}}
repairAt: 432s
