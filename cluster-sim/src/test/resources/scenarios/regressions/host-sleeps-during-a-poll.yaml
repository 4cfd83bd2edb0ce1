# node3 gets the answer to a poll only after its sleep, which must not count as uptime of vm1.
name: host-sleeps-during-a-poll
seed: 8960658
nodes:
  - {name: node1}
  - {name: node2}
  - {name: node3}
  - {name: node4}
servers: 3
driftPpm: 400
registrations: false
atomicSwitchOver: false
secondNetwork: false
settings: {lease.duration: 3500ms, failover.quarantineAfter: 0, failover.quarantineDuration: 1m}
vms:
  - {name: vm1, memory: 3GiB, owner: node3}
  - {name: vm2, owner: node2}
timeline:
  - {at: 10.605651318s, freezeBeforeCheck: {node: node2, for: 24.928187676s}}
  - {at: 26.464135977s, freezeBeforeCheck: {node: node3, for: 0.832986362s}}
  - {at: 30.070788952s, freezeBeforeCall: {node: node4, for: 33.160900695s}}
  - {at: 33.967794594s, sleep: {node: node3, asleep: true}}
  - {at: 38.900768363s, sleep: {node: node2, asleep: true}}
  - {at: 38.969369081s, sleep: {node: node3, asleep: false}}
repairAt: 60s
