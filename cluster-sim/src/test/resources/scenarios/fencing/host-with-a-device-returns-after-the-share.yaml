name: a host with a device returns after the share
nodes:
  - {name: node1, fencing: device}
  - {name: node2, fencing: device}
  - {name: node3, fencing: device}
registrations: true
atomicSwitchOver: true
vms:
  - {name: mail, owner: node3, share: data}
timeline:
  - {at: 1s, fileServer: {keeps: 2h, closes: true}}
  - {at: 30s, network: {node: node3, up: false}}
  - {at: 30s, share: [{node: node1, name: data, state: hung}, {node: node2, name: data, state: hung}, {node: node3, name: data, state: hung}]}
  - {at: 100s, share: [{node: node1, name: data, state: reached}, {node: node2, name: data, state: reached}, {node: node3, name: data, state: reached}]}
  - {at: 2m, network: {node: node3, up: true}}
until: 5m
expect:
  vms: {mail: {node: node3, state: running, restarts: 0}}
