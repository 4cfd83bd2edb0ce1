name: the old host returns just after the write, and starts nothing
nodes: {count: 2}
registrations: true
vms:
  - {name: db, prepareReplica: true, owner: node1, replica: node2, care: moved}
timeline:
  - {at: 30s, power: {node: node1, on: false}}
  - {at: 60s, confirmDead: {node: node1}}
  - {at: 62s, power: {node: node1, on: true}, network: {node: node1, up: false}}
  - at: 105s
    ambush:
      when: replica-chosen
      then:
        - {at: 0s, network: {node: node1, up: true}, backup: {vm: db, for: 20s}}
  - {at: 110s, replicaFailover: {node: node1}}
until: 240s
expect:
  vms: {db: {node: node2, state: running, restarts: 1}}
