name: a new agent answers the question that an earlier coordinator has asked
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
vms:
  - {name: vm1, owner: node1, share: vms}
  - {name: vm2, owner: node2, share: vms}
  - {name: vm3, owner: node3, share: vms}
timeline:
  - {at: 15s, updateCheck: {node: node1, finds: hangs}}
  - {at: 1s, updateCheck: {node: node2, finds: none}}
  - {at: 1s, updateCheck: {node: node3, finds: none}}
  - {at: 20s, startMaintenance: {limit: 3m}}
  - {at: 24s, updateCheck: {node: node1, finds: none}}
  - {at: 25s, process: {node: node3, action: restart}}
  - {at: 45s, process: {node: node2, action: restart}}
  - {at: 65s, process: {node: node1, action: restart}}
until: 3m
expect:
  update: {done: [node1, node2, node3], failed: []}
  vms:
    vm1: {node: node1, state: running, restarts: 0, migrations: 0}
    vm2: {node: node2, state: running, restarts: 0, migrations: 0}
    vm3: {node: node3, state: running, restarts: 0, migrations: 0}
