name: a failing host that is heard only on a further network loses its VMs
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
secondNetwork: true
settings: {health.restartAfter: 1m}
vms:
  - {name: wiki, owner: node3}
timeline:
  - {at: 20s, network: {node: node3, up: false}}
  - {at: 40s, probe: {node: node3, level: critical}}
until: 5m
expect:
  vms: {wiki: {state: running, node: [node1, node2], restarts: 1}}
  fenced: [node3]
