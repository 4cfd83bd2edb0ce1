name: guests that Windows takes down with their host run again, and one that a person shut down before stays off
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
vms:
  - {name: shut-down, owner: node1}
  - {name: saved, owner: node1}
  - {name: retired, owner: node1}
timeline:
  - {at: 20s, guestShutdown: {vm: retired}}
  - {at: 7m, guestShutdown: {vm: shut-down}, byHand: {vm: saved, action: save}}
  - {at: 430s, process: {node: node1, action: stop}}
  - {at: 440s, power: {node: node1, on: false}}
  - {at: 10m, power: {node: node1, on: true}}
until: 12m
expect:
  vms: {shut-down: {state: running}, saved: {state: running}, retired: {state: off}}
