# No poll sees the guest run on its new host, which reads the record before the old host has missed the guest.
name: guest crashes after a move by hand
seed: 747238
nodes: [{name: node1}, {name: node2}, {name: witness, witness: true}]
registrations: true
atomicSwitchOver: true
settings: {lease.pauseBefore: 1s, lease.toleratedInterruption: 10s}
vms:
  - {name: vm1, owner: node1}
  - {name: vm2, owner: node2}
timeline:
  - at: 59s
    ambush:
      when: executes
      then:
        - {at: 1ms, crash: {vm: vm2}, process: {node: node2, action: freeze}}
        - {at: 1.5s, process: {node: node2, action: thaw}}
  - {at: 60s, moveByHand: {vm: vm2, to: node1}}
until: 3m
expect:
  vms:
    vm2: {node: node1, state: running, restarts: 1}
  maxOutage: {vm2: 5s}
