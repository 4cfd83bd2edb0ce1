name: a maintenance run stops once a VM cannot leave its host and a command has failed
nodes: {count: 3}
vms:
  - {name: dongle, owner: node1, possibleOwners: [node1]}
  - {name: app, owner: node1}
  - {name: db, owner: node2}
  - {name: web, owner: node3}
timeline:
  - {at: 30s, maintenance: {limit: 40s, maxFailures: 1, failsOn: [node2]}}
until: 200s
expect:
  vms:
    dongle: {node: node1, state: running, restarts: 0}
    web: {node: node3, state: running, restarts: 0, migrations: 0}
  nodes: {node1: {state: up}, node2: {state: paused}, node3: {state: up}}
