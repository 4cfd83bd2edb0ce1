name: a host stays dead after the share returns
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
vms:
  - {name: mail, owner: node3, share: data}
timeline:
  - {at: 1s, fileServer: {keeps: 2h, closes: true}}
  - {at: 30s, power: {node: node3, on: false}}
  - {at: 30s, share: [{node: node1, name: data, state: lost}, {node: node2, name: data, state: lost}, {node: node3, name: data, state: lost}]}
  - {at: 100s, share: [{node: node1, name: data, state: reached}, {node: node2, name: data, state: reached}, {node: node3, name: data, state: reached}]}
until: 4m
expect:
  vms: {mail: {node: [node1, node2], state: running, restarts: 1}}
