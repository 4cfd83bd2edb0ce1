name: a failover continues when its target has booted
nodes: {count: 2}
registrations: true
vms:
  - {name: db, prepareReplica: true, owner: node1, replica: node2, care: moved}
timeline:
  - {at: 30s, power: {node: node1, on: false}}
  - {at: 60s, confirmDead: {node: node1}}
  - at: 61s
    ambush:
      when: failing-over
      then:
        - {at: 0s, power: {node: node2, on: false}}
        - {at: 10s, power: {node: node2, on: true}}
  - {at: 65s, replicaFailover: {node: node1}}
until: 240s
expect:
  vms: {db: {node: node2, state: running, restarts: 1}}
