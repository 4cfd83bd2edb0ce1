name: a node that loses its disk while its VM is paused lets it go on
nodes: {count: 3, memory: 64GiB, cpus: 16}
settings: {lease.duration: 3500ms}
vms:
  - {name: vm1, memory: 4GiB, owner: node1, state: running}
timeline:
  - {at: 59s, coordination: {up: false}}
  - {at: 60s, network: {node: node1, up: false}}
  - {at: 63600ms, process: {node: node1, action: kill}}
  - {at: 63600ms, wipeDisk: {node: node1}}
  - {at: 63800ms, network: {node: node1, up: true}}
  - {at: 64s, process: {node: node1, action: restart}}
  - {at: 65s, coordination: {up: true}}
until: 200s
expect:
  vms: {vm1: {node: [node1], state: running, restarts: 0}}
  nodes: {node1: {state: up}}
  maxOutage: {vm1: 30s}
