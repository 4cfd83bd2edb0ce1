# The room that is made for mail would also hold mail and wiki in place of db, which fitted without it.
name: larger-vm-takes-a-safe-place-after-a-preemption
nodes:
  - {name: node1, memory: 11GiB}
  - {name: node2, memory: 11GiB}
  - {name: node3, witness: true}
settings: {lease.duration: 3500ms, placement.preempt: true}
vms:
  - {name: dc, memory: 2GiB, priority: high, owner: node1}
  - {name: db, memory: 3GiB, owner: node1}
  - {name: mail, memory: 2GiB, owner: node1}
  - {name: wiki, memory: 4GiB, owner: node1}
  - {name: test, memory: 3GiB, priority: low, owner: node2}
  - {name: files, memory: 3GiB, owner: node2}
timeline:
  - {at: 20s, power: {node: node1, on: false}}
until: 2m
expect:
  vms: {dc: {state: running}, db: {state: running}, mail: {state: running}}
