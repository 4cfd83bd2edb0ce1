name: a host that is heard only on a further network restarts a guest that crashes
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
secondNetwork: true
vms:
  - {name: wiki, owner: node3}
timeline:
  - {at: 20s, network: {node: node3, up: false}}
  - {at: 90s, crash: {vm: wiki}}
  - {at: 4m, network: {node: node3, up: true}}
until: 5m
expect:
  vms: {wiki: {state: running, node: node3, restarts: 1}}
  maxOutage: {wiki: 1m}
  fenced: []
