name: a planned failover is cancelled, and the last changes of the next one stall
nodes: {count: 2}
registrations: true
vms:
  - {name: db, owner: node1, replica: node2, care: moved, plannedFailover: true}
timeline:
  - {at: 5s, ambush: {when: prepared, then: [{at: 0s, cancel: {vm: db}}]}}
  - {at: 60s, migrate: {vm: db, to: node2, type: restart}}
  - {at: 100s, ambush: {when: preparing, then: [{at: 0s, replicationFault: {vm: db, kind: stall, on: true}}]}}
  - {at: 130s, migrate: {vm: db, to: node2, type: restart}}
until: 170s
