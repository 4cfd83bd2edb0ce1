name: roles that leave a node just after its isolation has ended have not restarted
seed: 8100070
nodes:
  - {name: node1, disk: 200GiB}
  - {name: node2, disk: 200GiB}
  - {name: node3, disk: 200GiB}
servers: 3
driftPpm: 400
registrations: true
atomicSwitchOver: true
secondNetwork: false
settings: {lease.duration: 3s500ms, lease.pauseBefore: 1s, failover.startsPerNode: 1, failover.quarantineDuration: 1m, health.emptyOnFault: false}
windowsCluster: {nodes: [node1, node2, node3], storage: azure-local, storageRepair: 31s, roles: [{name: role1, owner: node1, memory: 1GiB, monitored: true}, {name: role2, owner: node3, memory: 1GiB, monitored: true}, {name: role3, owner: node1, memory: 1GiB, monitored: true}, {name: role4, owner: node2, memory: 1GiB, monitored: true}, {name: role5, owner: node3, memory: 1GiB, monitored: true}]}
timeline:
  - {at: 10s, maintenance: {immovable: shut-down, limit: 240s, maxFailures: 0}}
  - {at: 10s, ambush: {when: updating, then: [{at: 34.724785649s, windowsIsolation: {node: node2, on: true}}, {at: 164.724785649s, windowsIsolation: {node: node2, on: false}}, {at: 17.600285604s, windowsCall: {node: node2, call: pause, answer: success}}]}}
repairAt: 629s
