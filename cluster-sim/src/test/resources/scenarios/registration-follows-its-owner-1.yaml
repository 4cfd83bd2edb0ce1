name: a VM that is stopped on a living host starts on another, which waits for the registration
nodes: {count: 3, memory: 64GiB, cpus: 16}
registrations: true
vms:
  - {name: vm1, memory: 4GiB, owner: node2}
timeline:
  - {at: 60s, stop: {vm: vm1}}
  - {at: 80s, drain: {node: node2}}
  - {at: 90s, start: {vm: vm1}}
until: 120s
expect:
  vms: {vm1: {state: running, node: [node1, node3]}}
