name: a removed node joins again, once, and is not fenced for it
nodes: {count: 4, memory: 64GiB, cpus: 16}
vms:
  - {name: vm1, memory: 4GiB, owner: node1, state: running}
timeline:
  - {at: 20s, process: {node: node4, action: restart}}
  - {at: 30s, process: {node: node4, action: restart}}
  - {at: 40s, process: {node: node4, action: restart}}
  - {at: 60s, power: {node: node4, on: false}}
  - {at: 120s, removeNode: {node: node4}}
  - {at: 180s, power: {node: node4, on: true}}
  - {at: 260s, migrate: {vm: vm1, to: node4, type: live}}
until: 300s
expect:
  vms: {vm1: {node: [node4], state: running, restarts: 0}}
  nodes: {node4: {state: up}}
