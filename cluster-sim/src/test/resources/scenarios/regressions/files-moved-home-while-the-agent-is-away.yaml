# The configuration of vm1 is moved back to its first folder, and the VM is stopped before its record says so.
name: a guest whose registration has become stale was not taken away
seed: 7925943
nodes:
  - {name: node1, fencing: device}
  - {name: node2, fencing: device}
  - {name: node3, fencing: device}
servers: 3
driftPpm: 400
registrations: true
atomicSwitchOver: true
secondNetwork: true
settings: {lease.duration: 3s500ms, lease.pauseBefore: 1s, failover.quarantineAfter: 0, failover.quarantineDuration: 1m, health.emptyOnFault: false}
vms:
  - {name: vm1, liveMigratable: false, owner: node1}
faultRates: {callFailure: 0.1289560163104546, callHang: 0.06928316495074849, hangFor: 10.725265768s}
faults:
  - {vm: vm1, stopFails: 1, onlyOn: [node2]}
timeline:
  - {at: 2s, files: {vm: vm1, action: snapshot}}
  - {at: 5s, power: {node: node1, on: false}}
  - {at: 5s, fileFault: {vm: vm1, after: 18, kind: freeze, for: 2.67857841s}}
  - {at: 5s, fileFault: {vm: vm1, after: 48, kind: host-crash, for: 23.622525867s}}
  - {at: 5s, fileFault: {vm: vm1, after: 124, kind: agent-crash, for: 10.158061001s}}
  - {at: 14.371623933s, power: {node: node1, on: true}}
  - {at: 76.792467886s, files: {vm: vm1, action: checkpoint-elsewhere}}
  - {at: 175.316105115s, files: {vm: vm1, action: delete-checkpoints}}
  - {at: 181.91184492s, stop: {vm: vm1}}
  - {at: 206.247365819s, migrate: {vm: vm1, to: node1, type: live}}
  - {at: 213.198328165s, start: {vm: vm1}}
  - {at: 224.039840653s, migrate: {vm: vm1, type: restart}}
  - {at: 226.447695823s, cancel: {vm: vm1}}
  - {at: 253.437986208s, stop: {vm: vm1}}
  - {at: 256.144263248s, power: {node: node3, on: false}}
  - {at: 263.328544204s, start: {vm: vm1}}
  - {at: 268.172114045s, stop: {vm: vm1}}
  - {at: 274.172114045s, files: {vm: vm1, action: move-home}}
  - {at: 280.115961153s, start: {vm: vm1}}
  - {at: 300.022154301s, migrate: {vm: vm1, to: node2, type: quick}}
  - {at: 300.573847797s, power: {node: node3, on: true}}
  - {at: 346.724597387s, migrate: {vm: vm1, type: quick}}
repairAt: 390s
