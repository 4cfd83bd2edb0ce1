name: the claim of a VM is lost with ZooKeeper's leader
nodes: {count: 3}
vms:
  - {name: db, owner: node2, memory: 1GiB, state: off}
timeline:
  - {at: 4s, ambush: {when: assigned, then: [{at: 0.0035s, leaderChange: {}}]}}
  - {at: 5s, start: {vm: db}}
until: 20s
expect:
  vms: {db: {state: running}}
