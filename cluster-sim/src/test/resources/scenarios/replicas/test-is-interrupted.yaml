name: a test begins again after its agent has died
nodes: {count: 2}
registrations: true
vms:
  - {name: db, prepareReplica: true, owner: node1, replica: node2, care: moved}
timeline:
  - at: 20s
    ambush:
      when: test-started
      then:
        - {at: 0s, process: {node: node2, action: restart}}
  - {at: 30s, replicaTest: {node: node1}}
until: 240s
expect:
  vms: {db: {node: node1, state: running, restarts: 0}}
