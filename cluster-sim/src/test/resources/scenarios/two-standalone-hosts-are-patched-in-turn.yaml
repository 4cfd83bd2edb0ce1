name: two hosts without shared storage are rebooted in turn, and no VM stops
nodes: {count: 2, disk: 200GiB}
registrations: true
atomicSwitchOver: true
vms:
  - {name: files, owner: node1, localDisk: 60GiB}
  - {name: mail, owner: node2, localDisk: 60GiB}
timeline:
  - {at: 30s, maintenance: {}}
until: 600s
expect:
  vms:
    files: {node: node1, state: running, restarts: 0, migrations: 2}
    mail: {node: node2, state: running, restarts: 0, migrations: 2}
  maxOutage: {files: 1s, mail: 1s}
