name: guests that were shut down just before their hosts start elsewhere, but not if only the agent stopped
nodes: {count: 7}
registrations: true
atomicSwitchOver: true
settings: {lease.duration: 3500ms}
vms: [{name: web, owner: node1}, {name: sql, owner: node6}, {name: retired, owner: node7}]
timeline:
  - {at: 10s, guestShutdown: [{vm: web}, {vm: sql}, {vm: retired}]}
  - {at: 30s, shutdown: {node: node1}, power: {node: node6, on: false}, process: {node: node7, action: stop}}
until: 6m
expect:
  vms: {web: {state: running}, sql: {state: running}, retired: {state: off}}
