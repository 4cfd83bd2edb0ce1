# A VM that fits waits while room is made for another. The next plan then gives its place to a third of equal priority.
name: safe-vm-loses-its-place-to-a-preemption
nodes:
  - {name: node1, memory: 8GiB}
  - {name: node2, memory: 8GiB}
  - {name: node3, witness: true}
settings: {lease.duration: 3500ms, placement.preempt: true}
vms:
  - {name: safe, memory: 2GiB, owner: node1}
  - {name: small, memory: 1GiB, owner: node1}
  - {name: large, memory: 3GiB, startAfter: small, owner: node1}
  - {name: resident, memory: 4GiB, owner: node2}
  - {name: victim, memory: 2GiB, priority: low, owner: node2}
timeline:
  - {at: 30s, power: {node: node1, on: false}}
until: 90s
expect:
  vms: {safe: {state: running}, small: {state: running}}
