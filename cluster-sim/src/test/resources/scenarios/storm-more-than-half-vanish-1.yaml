# Three of five are gone at once: nobody is fenced, and nothing is started on a guess.
name: more than half of the nodes vanish at once and come back
nodes: {count: 5, memory: 64GiB, cpus: 16}
settings: {lease.duration: 3500ms}
vms:
  - {name: vm1, memory: 4GiB, owner: node1, state: running}
  - {name: vm5, memory: 4GiB, owner: node5, state: running}
timeline:
  - {at: 60s, network: {node: node3, up: false}, process: {node: node4, action: freeze}}
  - {at: 60s, network: {node: node5, up: false}}
  - {at: 63s, network: {node: node3, up: true}, process: {node: node4, action: thaw}}
  - {at: 63s, network: {node: node5, up: true}}
until: 300s
expect:
  vms:
    vm1: {node: [node1], state: running, restarts: 0}
    vm5: {node: [node5], state: running, restarts: 0}
  fenced: []
