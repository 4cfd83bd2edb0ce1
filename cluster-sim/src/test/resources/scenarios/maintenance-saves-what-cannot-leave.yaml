name: a maintenance run saves a VM that cannot leave, and restores it after the reboot
nodes: {count: 3}
vms:
  - {name: dongle, owner: node1, possibleOwners: [node1]}
  - {name: legacy, owner: node2, liveMigratable: false}
  - {name: web, owner: node1}
timeline:
  - {at: 30s, maintenance: {immovable: save}}
until: 600s
# Only web can migrate, so it also makes the trials of node2 and node3.
expect:
  vms:
    dongle: {node: node1, state: running, restarts: 0}
    legacy: {node: node2, state: running, restarts: 0, migrations: 0}
    web: {node: node1, state: running, restarts: 0, migrations: 6}
  nodes: {node1: {state: up}, node2: {state: up}, node3: {state: up}}
  maxOutage: {web: 1s}
