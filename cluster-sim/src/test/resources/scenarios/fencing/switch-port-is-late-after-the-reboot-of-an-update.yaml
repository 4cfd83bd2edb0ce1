name: a switch port is late after the reboot of an update
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
vms:
  - {name: mail, owner: node3, share: data}
timeline:
  - {at: 1s, fileServer: {keeps: 2h, closes: true}}
  - {at: 2s, updateTimes: {update: 10s, reboot: 45s}}
  - {at: 30s, startMaintenance: {}}
  - {at: 1m, network: [{node: node1, up: false}, {node: node2, up: false}, {node: node3, up: false}]}
  - {at: 3m, network: [{node: node1, up: true}, {node: node2, up: true}]}
  - {at: 3m45s, network: {node: node3, up: true}}
until: 15m
expect:
  vms: {mail: {node: node3, state: running, restarts: 0}}
