name: a VM that somebody has saved keeps its memory through a reboot and a power failure
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
vms:
  - {name: archive, owner: node2}
  - {name: lab, owner: node3}
  - {name: web, owner: node3}
timeline:
  - {at: 10s, byHand: [{vm: archive, action: save}, {vm: lab, action: save}]}
  - {at: 30s, reboot: {node: node2}}
  # A guest that is saved shortly before its host dies was probably in a backup, and fails over.
  - {at: 10m, backup: {vm: web, for: 1m, saves: true}}
  - {at: 610s, power: {node: node3, on: false}}
  - {at: 15m, power: {node: node3, on: true}}
  - {at: 17m, start: [{vm: archive}, {vm: lab}]}
until: 18m
expect:
  vms:
    archive: {state: running, node: node2, restarts: 0}
    lab: {state: running, node: node3, restarts: 0}
    web: {state: running, node: [node1, node2], restarts: 1}
