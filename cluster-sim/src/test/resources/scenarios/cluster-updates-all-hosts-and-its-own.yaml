name: the cluster updates and reboots every host, each of its coordinators among them
nodes: {count: 3}
vms:
  - {name: dongle, owner: node1, possibleOwners: [node1]}
  - {name: web, owner: node1}
  - {name: db, owner: node2}
  - {name: mail, owner: node3}
timeline:
  - {at: 30s, startMaintenance: {immovable: save}}
until: 600s
expect:
  vms:
    dongle: {node: node1, state: running, restarts: 0}
    web: {node: node1, state: running, restarts: 0}
    db: {node: node2, state: running, restarts: 0}
    mail: {node: node3, state: running, restarts: 0, migrations: 2}
  nodes: {node1: {state: up}, node2: {state: up}, node3: {state: up}}
  maxOutage: {web: 1s, db: 1s, mail: 1s}
