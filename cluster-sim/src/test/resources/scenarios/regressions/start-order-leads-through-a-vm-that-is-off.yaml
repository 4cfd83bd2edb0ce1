# web waits for db through cache, so the room goes to db. The forecast must not have called mail safe.
name: start-order-leads-through-a-vm-that-is-off
seed: 1
nodes:
  - {name: node1, memory: 8GiB}
  - {name: node2, memory: 12GiB}
  - {name: node3, witness: true}
servers: 3
settings: {lease.duration: 3500ms}
vms:
  - {name: dc, memory: 4GiB, priority: high, owner: node2}
  - {name: mail, memory: 2GiB, owner: node2}
  - {name: db, memory: 4GiB, owner: node2}
  - {name: cache, memory: 2GiB, startAfter: db, owner: node1, state: off}
  - {name: web, memory: 1GiB, priority: low, startAfter: cache, owner: node2}
repairAt: 30s
