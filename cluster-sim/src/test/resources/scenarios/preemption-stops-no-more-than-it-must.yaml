# The room of big is enough for both crm and mail. Nothing helps dongle, and stuck never stops.
name: one VM is shut down for two, whatever else cannot be helped
nodes: {count: 5, memory: 32GiB}
settings: {placement.preempt: true}
vms:
  - {name: big, memory: 30GiB, owner: node1, priority: low}
  - {name: small, memory: 7GiB, owner: node2, priority: low}
  - {name: neighbour, memory: 24GiB, owner: node2, priority: high}
  - {name: full, memory: 31GiB, owner: node3, priority: high, possibleOwners: [node3]}
  - {name: stuck, memory: 29GiB, owner: node4, priority: low}
  - {name: crm, memory: 20GiB, owner: node5, priority: high}
  - {name: mail, memory: 6GiB, owner: node5, priority: high}
  - {name: dongle, memory: 4GiB, owner: node5, priority: high, possibleOwners: [node3, node5]}
faults:
  - {vm: stuck, stopFails: 100}
timeline:
  - {at: 60s, power: {node: node5, on: false}}
until: 30m
expect:
  vms:
    crm: {node: node1, state: running}
    mail: {state: running}
    big: {state: waiting}
    small: {node: node2, state: running, restarts: 0}
