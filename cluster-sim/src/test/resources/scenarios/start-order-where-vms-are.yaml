# No VM changes its host, so the agents start them. The coordinator says when.
name: the start order holds after crashes and a power cut
nodes: {count: 3}
settings: {lease.toleratedInterruption: 60s}
vms:
  - {name: slow, owner: node1, readyAfter: 30m}
  - {name: after-slow, owner: node2, startAfter: slow}
  - {name: quick, owner: node3, readyAfter: 20s}
  - {name: after-quick, owner: node3, startAfter: quick}
timeline:
  - {at: 30s, crash: [{vm: quick}, {vm: after-quick}]}
  - {at: 120s, power: [{node: node1, on: false}, {node: node2, on: false}, {node: node3, on: false}]}
  - {at: 130s, power: [{node: node1, on: true}, {node: node2, on: true}, {node: node3, on: true}]}
until: 400s
expect:
  vms:
    slow: {node: node1, state: running}
    after-slow: {node: node2, state: waiting}
    after-quick: {node: node3, state: running, restarts: 2}
