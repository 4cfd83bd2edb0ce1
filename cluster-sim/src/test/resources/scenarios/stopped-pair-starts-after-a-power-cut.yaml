# The hosts do not shut down, so neither hands its vote over, and both are needed for a quorum.
name: two stopped hosts without a witness lose power, and start their VMs when it is back
nodes: {count: 2, disk: 200GiB}
servers: 2
vms:
  - {name: files, owner: node1, localDisk: 60GiB, care: moved}
  - {name: fixed, owner: node2, possibleOwners: [node2], care: moved}
timeline:
  - {at: 30s, stopCluster: {}}
  - {at: 60s, power: [{node: node1, on: false}, {node: node2, on: false}]}
  - {at: 90s, power: [{node: node1, on: true}, {node: node2, on: true}]}
until: 200s
expect:
  vms:
    files: {node: node1, state: running, restarts: 1, migrations: 0}
    fixed: {node: node2, state: running, restarts: 1, migrations: 0}
