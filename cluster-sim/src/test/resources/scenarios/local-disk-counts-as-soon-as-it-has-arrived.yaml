# The second move is decided when the first one ends, before node3 would measure its folder again by itself.
name: a disk that has just arrived takes its room
nodes:
  - {name: node1, disk: 50GiB}
  - {name: node2, disk: 30GiB, memory: 8GiB}
  - {name: node3, disk: 30GiB}
settings: {migrationsPerNode: 1}
vms:
  - {name: files, memory: 1GiB, owner: node1, localDisk: 20GiB}
  - {name: mail, memory: 1GiB, owner: node1, localDisk: 20GiB}
timeline:
  - {at: 20s, drain: {node: node1}}
until: 60s
expect:
  separate: [[files, mail]]
  vms: {files: {migrations: 1}, mail: {migrations: 1}}
