# The agent hangs while its pause is under way, and has no watchdog process. It continues just after the lease has ended.
name: a thawed agent reads its guests before a turn-off
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
settings: {lease.toleratedInterruption: 10s, lease.pauseBefore: 6s}
vms:
  - {name: mail, owner: node1, share: data}
timeline:
  - {at: 2s, slowToStop: {node: node1, pause: 4s, turnOff: 200ms}}
  - {at: 15s, network: [{node: node1, up: false}, {node: node2, up: false}, {node: node3, up: false}]}
  - {at: 28s, loseGuard: {node: node1}, process: {node: node1, action: freeze}}
  - {at: 33s, process: {node: node1, action: thaw}}
  - {at: 35s, network: [{node: node1, up: true}, {node: node2, up: true}, {node: node3, up: true}]}
until: 90s
expect:
  vms: {mail: {node: node1, state: running, restarts: 0}}
