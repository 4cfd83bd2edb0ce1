# Neither host reboots or is ever empty, so each has to restart vmms beside a running guest.
name: a VM with a checkpoint fails over four times on two hosts
nodes: [{name: node1}, {name: node2}, {name: node3, witness: true}]
registrations: true
atomicSwitchOver: true
settings: {failover.quarantineAfter: 0}
vms:
  - {name: erp, owner: node1, share: data}
  - {name: dc1, owner: node1, care: moved}
  - {name: dc2, owner: node2, care: moved}
timeline:
  - {at: 5s, files: {vm: erp, action: rehearse}}
  - {at: 10s, files: {vm: erp, action: checkpoint}}
  - {at: 30s, network: {node: node1, up: false}}
  - {at: 120s, network: {node: node1, up: true}}
  - {at: 180s, network: {node: node2, up: false}}
  - {at: 270s, network: {node: node2, up: true}}
  - {at: 330s, network: {node: node1, up: false}}
  - {at: 420s, network: {node: node1, up: true}}
  - {at: 480s, network: {node: node2, up: false}}
until: 560s
expect:
  vms: {erp: {node: node1, state: running}, dc1: {state: running, restarts: 0}, dc2: {restarts: 0}}
