name: somebody runs the old copy of a planned failover while its agent is down
nodes: {count: 2}
registrations: true
vms:
  - {name: db, owner: node1, replica: node2, care: moved, plannedFailover: true}
timeline:
  - {at: 50s, ambush: {when: failed-over, then: [{at: 0s, power: {node: node2, on: false}}, {at: 1s, process: {node: node1, action: kill}}, {at: 5s, runOldCopy: {vm: db}}, {at: 25s, process: {node: node1, action: restart}}, {at: 25s, power: {node: node2, on: true}}]}}
  - {at: 60s, drain: {node: node1}}
until: 3m
