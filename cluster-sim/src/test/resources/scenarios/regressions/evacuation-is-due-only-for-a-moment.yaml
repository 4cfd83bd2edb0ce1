# The evacuation is due from the end of the election's settling until the host counts as isolated.
name: no round is left out that would begin an evacuation
seed: 7836045
nodes:
  - {name: node1, memory: 3GiB}
  - {name: node2, memory: 3GiB}
  - {name: node3, memory: 3GiB}
  - {name: node4, memory: 3GiB}
servers: 3
driftPpm: 400
registrations: false
atomicSwitchOver: false
secondNetwork: false
settings: {lease.duration: 3500ms, failover.quarantineAfter: 0, failover.quarantineDuration: 1m}
vms:
  - {name: vm1, memory: 3GiB, readyAfter: 2s, owner: node1, state: off}
  - {name: vm2, memory: 3GiB, liveMigratable: false, readyAfter: 3s, owner: node2}
faultRates: {lag: 0.31577124219951197, lagBy: 0.833552578s, refusal: 0.15090088758182496}
timeline:
  - {at: 11.221086341s, coordinationLink: {node: node3, up: false}}
  - {at: 16.754277098s, stop: {vm: vm2, off: true}}
  - {at: 18.253412764s, start: {vm: vm1}}
  - {at: 21.08585977s, sleep: {node: node1, asleep: true}}
  - {at: 24.498821305s, start: {vm: vm2}}
  - {at: 25.070470899s, server: {number: 3, up: false}}
  - {at: 26.693092886s, server: {number: 1, up: false}}
  - {at: 26.942842891s, sleep: {node: node1, asleep: false}}
  - {at: 28.831143024s, storage: {node: node1, up: false}}
  - {at: 29.497457954s, server: {number: 1, up: true}}
repairAt: 160s
