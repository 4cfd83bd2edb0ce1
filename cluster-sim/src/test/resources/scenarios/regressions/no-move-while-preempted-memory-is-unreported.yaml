# A host reports that a guest is off before it reports the free memory. In that moment, moving "web" to node1 would
# also make room for "db", and one of the two VMs that were shut down would have been shut down in vain.
name: no VM moves while the memory of a preempted VM is unreported
nodes:
  - {name: node1, memory: 8GiB}
  - {name: node2, memory: 8GiB}
  - {name: node3, memory: 8GiB}
registrations: true
settings: {lease.duration: 3500ms, placement.preempt: true}
vms:
  - {name: test1, memory: 3GiB, priority: low, owner: node1}
  - {name: test2, memory: 3GiB, priority: low, owner: node1}
  - {name: dns, memory: 2GiB, priority: high, owner: node1}
  - {name: web, memory: 3GiB, priority: high, owner: node2}
  - {name: mail, memory: 4GiB, priority: high, owner: node2}
  - {name: db, memory: 4GiB, owner: node3}
timeline:
  - {at: 10s, power: {node: node3, on: false}}
until: 90s
expect:
  vms: {db: {node: node1, state: running}, web: {node: node2}}
