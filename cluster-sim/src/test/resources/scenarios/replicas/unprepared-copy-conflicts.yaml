name: the replica is not started while the old copy runs
nodes: {count: 2}
registrations: true
vms:
  - {name: db, owner: node1, replica: node2, care: moved}
timeline:
  - {at: 30s, power: {node: node1, on: false}}
  - {at: 60s, confirmDead: {node: node1}}
  - {at: 62s, power: {node: node1, on: true}, network: {node: node1, up: false}}
  - at: 405s
    ambush:
      when: replica-chosen
      then:
        - {at: 0s, network: {node: node1, up: true}, backup: {vm: db, for: 20s}}
  - {at: 410s, replicaFailover: {node: node1}}
until: 540s
expect:
  vms: {db: {node: node2, restarts: 0}}
