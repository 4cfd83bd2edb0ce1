name: failed starts slow down, and only a person's limit lasts the whole restart window
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
vms:
  - {name: defaults, owner: node1}
  - {name: limited, owner: node1, maxRestarts: 1, maxRelocates: 1}
faults:
  - {vm: defaults, startFails: 18}
  - {vm: limited, startFails: 4}
timeline:
  - {at: 20s, power: {node: node1, on: false}}
until: 10m
expect:
  vms: {defaults: {state: running}, limited: {state: failed}}
