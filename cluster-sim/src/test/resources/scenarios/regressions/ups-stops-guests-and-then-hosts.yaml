name: guests that UPS software stops before their hosts run again, and those that a person stopped do not
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
settings: {lease.duration: 3500ms}
vms:
  - {name: web, owner: node1}
  - {name: sql, owner: node2}
  - {name: retired, owner: node1}
  - {name: archive, owner: node2}
  - {name: stopped, owner: node3}
timeline:
  - {at: 10s, guestShutdown: {vm: retired}, byHand: {vm: archive, action: save}}
  - {at: 6m, guestShutdown: {vm: web}, byHand: {vm: sql, action: save}, stop: {vm: stopped}}
  - {at: 7m, shutdown: [{node: node1}, {node: node2}, {node: node3}]}
  - {at: 15m, power: [{node: node1, on: true}, {node: node2, on: true}, {node: node3, on: true}]}
until: 17m
expect:
  vms:
    web: {state: running}
    sql: {state: running, node: node2, restarts: 0}
    retired: {state: off}
    archive: {state: saved}
    stopped: {state: off}
