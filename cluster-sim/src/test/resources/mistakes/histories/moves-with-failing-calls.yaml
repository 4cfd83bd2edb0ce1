name: VMs migrate while calls to the hypervisors fail
nodes: {count: 3}
faultRates: {callFailure: 0.3}
settings: {lease.duration: 3500ms}
vms:
  - {name: db, owner: node3, memory: 1GiB}
  - {name: web, owner: node1, memory: 1GiB}
timeline:
  - {at: 5s, migrate: [{vm: db, to: node1}, {vm: web, to: node2}]}
  - {at: 11s, migrate: [{vm: db, to: node2}, {vm: web, to: node3}]}
  - {at: 17s, migrate: [{vm: db, to: node3}, {vm: web, to: node1}]}
  - {at: 23s, migrate: [{vm: db, to: node1}, {vm: web, to: node2}]}
repairAt: 30s
