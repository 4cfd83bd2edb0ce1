name: a role that has left a host by live migration just before that host dies has not restarted
seed: 8600292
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
windowsCluster: {nodes: [node1, node2, node3], witness: false, storage: san, roles: [{name: role1, owner: node1, memory: 1GiB, monitored: true}, {name: role2, owner: node2, memory: 1GiB, monitored: true}, {name: role3, owner: node1, memory: 1GiB, monitored: true}, {name: role4, owner: node2, memory: 1GiB}]}
timeline:
  - {at: 1s, updateTimes: {update: 16s, reboot: 5s}}
  - {at: 10s, startMaintenance: {immovable: save, limit: 240s}}
  - {at: 52.539213487s, windowsPause: {node: node3, paused: true}}
  - {at: 59.95074085s, power: {node: node3, on: false}}
  - {at: 64.075079466s, power: {node: node3, on: true}}
until: 2m
