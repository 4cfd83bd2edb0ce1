# node1 never returns from its reboot. Its saved VMs may wait 30 minutes for it, and must then fail over.
name: host-with-saved-vms-loses-power-during-its-reboot
seed: 8930375
nodes:
  - {name: node1}
  - {name: node2}
  - {name: node3, witness: true}
servers: 3
driftPpm: 400
registrations: true
atomicSwitchOver: true
secondNetwork: false
settings: {lease.duration: 12s250ms, failover.quarantineAfter: 0, failover.quarantineDuration: 1m}
vms:
  - {name: vm1, memory: 3GiB, owner: node1}
  - {name: vm2, memory: 1GiB, owner: node2, state: off}
  - {name: vm3, memory: 2GiB, liveMigratable: false, owner: node1}
  - {name: vm4, memory: 1GiB, liveMigratable: false, owner: node1}
timeline:
  - {at: 1s, updateTimes: {update: 401s, reboot: 56s}}
  - {at: 10s, startMaintenance: {immovable: save, limit: 600s}}
  - {at: 10s, ambush: {when: rebooting, then: [{at: 44.868009649s, power: {node: node1, on: false}}]}}
  - {at: 10s, ambush: {when: updating, then: [{at: 307.700017011s, network: {node: node3, up: false}}, {at: 440.849845462s, network: {node: node3, up: true}}]}}
  - {at: 33.022593551s, stopCluster: {}}
  - {at: 38.297204012s, shutdown: {node: node1}}
  - {at: 39.040040808s, shutdown: {node: node2}}
  - {at: 40.033399825s, shutdown: {node: node3}}
  - {at: 70.135605496s, power: {node: node3, on: true}}
  - {at: 73.869958557s, power: {node: node2, on: true}}
  - {at: 105.118843137s, power: {node: node1, on: true}}
  - {at: 420.045599093s, config: {health.restartAfter: 0s}}
  - {at: 420.045599093s, probe: {node: node2, level: fatal}}
  - {at: 424.773771442s, probe: {node: node2, level: healthy}}
repairAt: 808s
