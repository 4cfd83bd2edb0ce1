name: a node that comes and goes is quarantined, and given nothing
nodes: {count: 5, memory: 64GiB, cpus: 16}
vms:
  - {name: vm1, memory: 4GiB, owner: node5, state: running, preferredOwners: [node5]}
timeline:
  - {at: 60s, power: {node: node5, on: false}}
  - {at: 200s, power: {node: node5, on: true}}
  - {at: 500s, power: {node: node5, on: false}}
  - {at: 700s, power: {node: node5, on: true}}
  - {at: 1000s, power: {node: node5, on: false}}
  - {at: 1200s, power: {node: node5, on: true}}
until: 1800s
expect:
  vms: {vm1: {node: [node1, node2, node3, node4], state: running}}
  nodes: {node5: {state: quarantined}}
