name: an agent is killed and comes back, its VMs run on
nodes: {count: 3, memory: 64GiB, cpus: 16}
vms:
  - {name: vm1, memory: 4GiB, owner: node2, state: running}
timeline:
  - {at: 60s, process: {node: node2, action: kill}}
  - {at: 62s, process: {node: node2, action: restart}}
until: 200s
expect:
  vms: {vm1: {node: [node2], state: running, restarts: 0}}
  nodes: {node2: {state: up}}
