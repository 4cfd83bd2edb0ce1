name: the watchdog process sends a turn-off after the agent has cleared the hold mark
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
settings: {lease.pauseBefore: 1s, lease.toleratedInterruption: 10s}
vms:
  - {name: vm1, owner: node1}
  - {name: vm2, owner: node1}
  - {name: vm3, owner: node1}
timeline:
  - {at: 2s, slowToStop: {node: node1, pause: 2s, turnOff: 200ms}, hangGuardBeforeTurnOff: {node: node1, for: 25s}}
  - {at: 2s, process: {node: node1, action: freeze}}
  - {at: 5s, network: [{node: node1, up: false}, {node: node2, up: false}, {node: node3, up: false}]}
  - {at: 21s, process: {node: node1, action: thaw}}
  - {at: 18s, network: [{node: node1, up: true}, {node: node2, up: true}, {node: node3, up: true}]}
until: 70s
expect:
  vms: {vm1: {state: running}, vm2: {state: running}, vm3: {state: running}}
