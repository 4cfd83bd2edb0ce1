name: a host that is installed anew joins under its old name
nodes: {count: 4, memory: 64GiB, cpus: 16}
vms:
  - {name: vm1, memory: 4GiB, owner: node4, state: running}
timeline:
  - {at: 60s, reinstall: {node: node4}}
  - {at: 200s, migrate: {vm: vm1, to: node4, type: live}}
until: 300s
expect:
  vms: {vm1: {node: [node4], state: running}}
  nodes: {node4: {state: up}}
