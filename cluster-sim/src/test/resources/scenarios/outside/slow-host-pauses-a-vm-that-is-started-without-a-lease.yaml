# The pause takes longer than lease.killTime. No other host waits for that time any more, so the guest keeps its memory.
name: a slow host pauses a VM that is started by hand without a lease
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
vms: [{name: db, owner: node1}]
timeline:
  - {at: 20s, partition: {groups: [[node1], [node2], [node3]]}}
  - {at: 50s, slowToStop: {node: node1, pause: 1500ms, turnOff: 100ms, sudden: true}}
  - {at: 60s, byHand: {vm: db, action: start}}
  - {at: 90s, heal: {}}
until: 4m
expect:
  vms: {db: {node: node1, state: running, restarts: 0}}
