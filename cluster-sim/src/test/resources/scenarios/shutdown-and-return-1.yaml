name: a host that shuts down is emptied, and has its VM again after the reboot
nodes: {count: 3, memory: 64GiB, cpus: 16}
vms:
  - {name: vm1, memory: 4GiB, owner: node3, state: running}
settings: {shutdownPolicy: drain}
timeline:
  - {at: 60s, reboot: {node: node3}}
until: 700s
expect:
  vms: {vm1: {node: [node3], state: running, restarts: 0, migrations: 2}}
  nodes: {node3: {state: up}}
