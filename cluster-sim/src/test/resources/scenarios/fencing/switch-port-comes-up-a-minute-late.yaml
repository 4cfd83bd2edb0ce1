name: a switch port comes up a minute late
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
vms:
  - {name: mail, owner: node3, share: data}
timeline:
  - {at: 1s, fileServer: {keeps: 2h, closes: true}}
  - {at: 30s, network: [{node: node1, up: false}, {node: node2, up: false}, {node: node3, up: false}]}
  - {at: 2m, network: [{node: node1, up: true}, {node: node2, up: true}]}
  - {at: 3m, network: {node: node3, up: true}}
until: 5m
expect:
  vms: {mail: {node: node3, state: running, restarts: 0}}
