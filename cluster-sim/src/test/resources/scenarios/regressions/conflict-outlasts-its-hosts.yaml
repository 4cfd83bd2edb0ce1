# The copy has the newer data, even when it is off and its host is dead.
name: a conflict survives restarts and the loss of the host with the copy
nodes: {count: 5}
registrations: true
atomicSwitchOver: true
settings: {lease.duration: 3500ms}
vms:
  - {name: db, owner: node1, care: moved}
timeline:
  - {at: 10s, copy: {vm: db, node: node2}}
  - {at: 30s, power: {node: node1, on: false}}
  - {at: 50s, runCopy: {vm: db, node: node2, on: true}}
  - {at: 60s, process: {node: node2, action: kill}}
  - {at: 62s, process: {node: node2, action: restart}}
  - {at: 90s, runCopy: {vm: db, node: node2, on: false}}
  - {at: 100s, power: {node: node2, on: false}}
  - {at: 110s, power: {node: node1, on: true}}
until: 180s
expect:
  vms: {db: {state: waiting, restarts: 0}}
