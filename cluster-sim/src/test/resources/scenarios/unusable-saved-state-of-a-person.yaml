name: a state that a person saved is discarded only by a turn-off
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
vms:
  - {name: kept, owner: node1}
  - {name: retried, owner: node1}
  - {name: turned-off, owner: node1}
  - {name: stopped-first, owner: node1}
faults:
  - {vm: kept, restoreFails: 99}
  - {vm: retried, restoreFails: 1}
  - {vm: turned-off, restoreFails: 99}
  - {vm: stopped-first, restoreFails: 99}
timeline:
  - {at: 10s, byHand: [{vm: kept, action: save}, {vm: retried, action: save}]}
  - {at: 11s, byHand: [{vm: turned-off, action: save}, {vm: stopped-first, action: save}]}
  - {at: 30s, start: [{vm: kept}, {vm: retried}, {vm: turned-off}], stop: {vm: stopped-first}}
  - {at: 60s, stop: [{vm: turned-off, off: true}, {vm: stopped-first, off: true}]}
  - {at: 80s, start: [{vm: retried}, {vm: turned-off}, {vm: stopped-first}]}
until: 120s
expect:
  vms:
    kept: {state: failed, node: node1, restarts: 0}
    retried: {state: running, restarts: 0}
    turned-off: {state: running}
    stopped-first: {state: running}
