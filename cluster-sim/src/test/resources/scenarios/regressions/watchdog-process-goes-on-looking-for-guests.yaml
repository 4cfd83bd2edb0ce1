# Long after the lease has ended, somebody resumes the paused guest. The agent hangs, so only the watchdog process can see it.
name: the watchdog process goes on looking for guests after the lease has ended
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
vms: [{name: vm1, owner: node1}]
timeline:
  - {at: 20s, partition: {groups: [[node1], [node2], [node3]]}, process: {node: node1, action: freeze}}
  - {at: 45s, byHand: {vm: vm1, action: start}}
  - {at: 60s, process: {node: node1, action: thaw}, heal: {}}
until: 3m
expect:
  vms: {vm1: {node: node1, state: running, restarts: 0}}
