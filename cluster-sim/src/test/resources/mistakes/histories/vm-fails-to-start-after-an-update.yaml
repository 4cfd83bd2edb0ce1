name: a host's VM crashes after its update, and starts no more
nodes: {count: 3, disk: 100GiB}
registrations: true
atomicSwitchOver: true
faults: [{vm: db, startFails: 99}]
vms:
  - {name: db, owner: node1, localDisk: 20GiB, liveMigratable: false}
timeline:
  - {at: 5s, startMaintenance: {immovable: shut-down, limit: 2m}, ambush: {when: rebooting, then: [{at: 0s, crash: {vm: db}}]}}
until: 2m
