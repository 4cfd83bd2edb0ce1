name: the start before a patch is remembered by new agents and coordinators
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
vms:
  - {name: vm1, owner: node1, share: vms}
  - {name: vm2, owner: node2, share: vms}
  - {name: vm3, owner: node3, share: vms}
timeline:
  - {at: 10s, badPatch: {effect: no-start}}
  - {at: 10s, updateTimes: {update: 90s, reboot: 5s}}
  - {at: 15s, ambush: {when: updating, then: [{at: 1s, process: {node: node3, action: restart}}, {at: 25s, process: {node: node2, action: restart}}, {at: 50s, process: {node: node1, action: restart}}]}}
  - {at: 20s, startMaintenance: {limit: 5m}}
until: 8m
expect:
  update: {done: [], failed: [node1], patched: [node1]}
  vms:
    vm1: {state: running, restarts: 0}
    vm2: {state: running, restarts: 0}
    vm3: {state: running, restarts: 0}
