name: the five minutes after a guest went down do not run out while its host is shutting down
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
settings: {lease.duration: 3500ms}
vms: [{name: web, owner: node1}, {name: sql, owner: node1}, {name: busy, owner: node1}]
timeline:
  - {at: 10s, guestShutdown: {vm: web}, byHand: {vm: sql, action: save}, backup: {vm: busy, for: 1h}}
  - {at: 4m, reboot: {node: node1}}
until: 12m
expect:
  vms: {web: {state: running}, sql: {state: running, restarts: 0}}
