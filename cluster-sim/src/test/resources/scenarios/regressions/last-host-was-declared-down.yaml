# No voter is left to tell node3 that it must rejoin, so it has to become the voter first.
name: the last host forces the quorum although the others had declared it down
nodes:
  - {name: node1}
  - {name: node2}
  - {name: node3}
servers: 3
settings: {lease.duration: 3500ms}
vms:
  - {name: vm1, owner: node1}
  - {name: vm2, owner: node3}
timeline:
  - {at: 1s, vote: {node: node3, voter: false}}
  - {at: 40s, renewals: {node: node3, up: false}, process: {node: node3, action: freeze}}
  - {at: 70s, power: {node: node1, on: false}}
  - {at: 70s, power: {node: node2, on: false}}
  - {at: 75s, renewals: {node: node3, up: true}, process: {node: node3, action: thaw}}
  - {at: 80s, forceQuorum: {node: node3}}
until: 240s
expect:
  vms:
    vm1: {node: node3, state: running}
    vm2: {node: node3, state: running}
