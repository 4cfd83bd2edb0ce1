name: an old copy with its replica's path is not taken for the VM
nodes: {count: 2}
registrations: true
vms:
  - {name: db, owner: node1, replica: node2, care: moved, samePath: true}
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
  - {at: 450s, process: {node: node1, action: restart}}
until: 540s
expect:
  vms: {db: {node: node2, restarts: 0}}
