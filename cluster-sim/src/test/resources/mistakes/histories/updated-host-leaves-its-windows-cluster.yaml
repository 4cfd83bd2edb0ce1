name: an updated host leaves its Windows cluster while its VM gets ready
nodes: {count: 3, disk: 100GiB}
registrations: true
atomicSwitchOver: true
windowsCluster: {}
vms:
  - {name: db, owner: node1, localDisk: 20GiB, liveMigratable: false, readyAfter: 2m}
timeline:
  - {at: 5s, startMaintenance: {immovable: shut-down}, ambush: {when: rebooting, then: [{at: 75s, clusterService: {node: node1, up: false}}]}}
until: 3m
