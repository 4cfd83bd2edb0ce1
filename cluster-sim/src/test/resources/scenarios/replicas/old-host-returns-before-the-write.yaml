name: a host that rejoins between the decision and its write keeps its VM
nodes: {count: 3}
registrations: true
vms:
  - {name: db, prepareReplica: true, owner: node1, replica: node2, care: moved}
timeline:
  - {at: 30s, power: {node: node1, on: false}}
  - {at: 60s, confirmDead: {node: node1}}
  - {at: 62s, power: {node: node1, on: true}, network: {node: node1, up: false}}
  - at: 105s
    ambush:
      when: replica-requested
      then:
        - {at: 0s, freezeBeforeWrite: [{node: node2, for: 1500ms}, {node: node3, for: 1500ms}]}
        - {at: 0s, network: {node: node1, up: true}}
  - {at: 110s, replicaFailover: {node: node1}}
until: 240s
expect:
  vms: {db: {node: node1, state: running, restarts: 1}}
