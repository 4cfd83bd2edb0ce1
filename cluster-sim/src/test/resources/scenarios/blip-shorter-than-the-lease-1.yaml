name: a network that is away for less than a lease costs no restart
nodes: {count: 3, memory: 64GiB, cpus: 16}
vms:
  - {name: vm1, memory: 4GiB, owner: node3, state: running}
timeline:
  - {at: 60s, network: {node: node3, up: false}}
  - {at: 62500ms, network: {node: node3, up: true}}
until: 200s
expect:
  vms: {vm1: {node: [node3], state: running, restarts: 0, migrations: 0}}
  nodes: {node3: {state: up}}
