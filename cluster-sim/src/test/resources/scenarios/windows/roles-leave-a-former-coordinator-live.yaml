# node2 was the coordinator when its agent was killed. Its roles leave live much later, and node1 is elected anew just then.
name: roles that leave a former coordinator live are not said to have restarted
seed: 9131167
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
windowsCluster: {nodes: [node1, node2], witness: false, storage: s2d-2019, roles: [{name: role1, owner: node1, memory: 1GiB, monitored: true}, {name: role2, owner: node2, memory: 1GiB, monitored: true}, {name: role3, owner: node2, memory: 1GiB, monitored: true}]}
timeline:
  - {at: 6.415919289s, process: {node: node2, action: kill}}
  - {at: 28.30246374s, reboot: {node: node2}}
until: 60s
