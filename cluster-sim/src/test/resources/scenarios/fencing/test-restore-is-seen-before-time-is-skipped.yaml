name: a test restore is seen before time is skipped
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
vms:
  - {name: mail, owner: node3, share: data}
timeline:
  - {at: 1s, fileServer: {keeps: 2h, closes: true}}
  - {at: 20s, copy: {vm: mail, node: node1}}
  - {at: 1m, runCopy: {vm: mail, node: node1, on: true}}
  - {at: 3m, power: {node: node3, on: false}}
until: 5m
expect:
  vms: {mail: {node: [node1, node2], state: running, restarts: 1}}
