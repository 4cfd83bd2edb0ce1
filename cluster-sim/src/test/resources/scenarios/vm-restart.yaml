name: A restarted VM stays on its host, and fails over if that host dies meanwhile
nodes: [{name: node1}, {name: node2}, {name: node3}]
registrations: true
atomicSwitchOver: true
vms:
  - {name: stays, owner: node2}
  - {name: neighbour, owner: node2}
  - {name: orphan, owner: node1}
timeline:
  - {at: 10s, restartVm: {vm: stays}}
  - {at: 60s, restartVm: [{vm: orphan}, {vm: stays}]}
  - {at: 60500ms, power: {node: node1, on: false}}
until: 150s
expect:
  vms:
    stays: {node: node2, state: running, restarts: 2}
    neighbour: {node: node2, state: running, restarts: 0}
    orphan: {state: running}
