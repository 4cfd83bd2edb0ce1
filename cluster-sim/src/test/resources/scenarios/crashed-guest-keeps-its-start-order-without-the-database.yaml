# Only the coordinator knows whether db runs, and node3 reaches it again at 3m.
name: a restart without the cluster database waits for the VM's dependencies
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
secondNetwork: true
vms:
  - {name: db, owner: node1}
  - {name: wiki, owner: node3, startAfter: [db]}
timeline:
  - {at: 20s, network: {node: node3, up: false}}
  - {at: 90s, crash: {vm: wiki}}
  - {at: 3m, network: {node: node3, up: true}}
until: 4m
expect:
  vms: {wiki: {state: running, node: node3, restarts: 1}}
  fenced: []
