# The wish to keep apart outranks the list of owners, at the failover and at the failback. The enforced rule can be
# mended only by moving a third VM out of the way of the larger of its two.
name: VMs keep apart where a rule wishes or demands it
nodes: {count: 4, memory: 32GiB}
vms:
  - {name: dns1, memory: 1GiB, owner: node1, preferredOwners: [node1, node4, node3]}
  - {name: dns2, memory: 1GiB, owner: node4, preferredOwners: [node1, node4, node3], failback: immediate}
  - {name: fixed, memory: 10GiB, owner: node1, possibleOwners: [node1]}
  - {name: larger, memory: 16GiB, owner: node1, possibleOwners: [node1, node2]}
  - {name: in-the-way, memory: 20GiB, owner: node2}
rules:
  - {type: separate, vms: [dns1, dns2], enforced: false}
  - {type: separate, vms: [fixed, larger]}
timeline:
  - {at: 5m, power: {node: node4, on: false}}
until: 15m
expect:
  vms: {dns2: {node: node3, state: running, migrations: 0}, larger: {node: node2}}
  separate: [[dns1, dns2], [fixed, larger]]
