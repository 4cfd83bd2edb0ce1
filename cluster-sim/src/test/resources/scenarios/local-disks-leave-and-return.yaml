# Each of the other hosts has room for one of the disks. By memory, both would go to node2.
name: VMs on local disks leave with them, to hosts whose disks have room, and come back
nodes:
  - {name: node1, disk: 200GiB}
  - {name: node2, disk: 70GiB, memory: 256GiB}
  - {name: node3, disk: 70GiB}
vms:
  - {name: files, owner: node1, localDisk: 60GiB}
  - {name: mail, owner: node1, localDisk: 60GiB}
timeline:
  - {at: 30s, drain: {node: node1}}
  - {at: 90s, reboot: {node: node1}}
  - {at: 200s, resume: {node: node1, failback: immediate}}
until: 300s
expect:
  vms:
    files: {node: node1, state: running, restarts: 0, migrations: 2}
    mail: {node: node1, state: running, restarts: 0, migrations: 2}
  maxOutage: {files: 1s, mail: 1s}
