# The agent turns the guests off, and starts them when the switch is back. The watchdog process then sends the same
# requests, which it had checked before it hung. Some of the guests look shut down afterwards.
name: a late turn-off is followed by a start
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
settings: {lease.pauseBefore: 1s, lease.toleratedInterruption: 10s}
vms:
  - {name: vm1, owner: node1, share: data}
  - {name: vm2, owner: node1, share: data}
  - {name: vm3, owner: node1, share: data}
  - {name: vm4, owner: node1, share: data}
  - {name: vm5, owner: node1, share: data}
  - {name: vm6, owner: node1, share: data}
timeline:
  - {at: 2s, slowToStop: {node: node1, pause: 8s, turnOff: 200ms}, hangGuardBeforeTurnOff: {node: node1, for: 25s}}
  - {at: 2s, process: {node: node1, action: freeze}}
  - {at: 5s, network: [{node: node1, up: false}, {node: node2, up: false}, {node: node3, up: false}]}
  - {at: 18s, process: {node: node1, action: thaw}}
  - {at: 21s, network: [{node: node1, up: true}, {node: node2, up: true}, {node: node3, up: true}]}
until: 2m
expect:
  vms:
    vm1: {state: running, restarts: 2}
    vm2: {state: running, restarts: 2}
    vm3: {state: running, restarts: 2}
    vm4: {state: running, restarts: 2}
    vm5: {state: running, restarts: 2}
    vm6: {state: running, restarts: 2}
