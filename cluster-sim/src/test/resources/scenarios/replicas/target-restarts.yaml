name: the agent of the target dies during the failover, and its host reboots later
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
        - {at: 0s, process: {node: node2, action: restart}}
  - {at: 65s, replicaFailover: {node: node1}}
  - {at: 120s, reboot: {node: node2}}
until: 300s
expect:
  vms: {db: {node: node2, state: running, restarts: 1}}
