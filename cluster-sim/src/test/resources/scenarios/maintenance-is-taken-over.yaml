name: a maintenance run whose process is killed during a reboot is finished by another
nodes: {count: 3}
vms:
  - {name: first, owner: node1, possibleOwners: [node1, node2]}
  - {name: last, owner: node3}
timeline:
  - {at: 30s, maintenance: {reboots: on-request, killedAfter: 25s}}
  - {at: 150s, maintenance: {reboots: on-request}}
until: 500s
# Each VM leaves its own host, and makes the trial of an empty one.
expect:
  vms:
    first: {node: node1, state: running, restarts: 0, migrations: 4}
    last: {node: node3, state: running, restarts: 0, migrations: 4}
  nodes: {node1: {state: up}, node2: {state: up}, node3: {state: up}}
