# A slow host does not resume a guest on a promise that leaves no time to pause it again.
name: slow-host-resumes-on-a-short-promise
seed: 5000165
nodes:
  - {name: node1, fencing: device}
  - {name: node2, fencing: device}
  - {name: node3}
servers: 3
driftPpm: 400
registrations: true
atomicSwitchOver: true
secondNetwork: false
featureLevel: 5
settings: {failover.quarantineAfter: 0, failover.quarantineDuration: 1m}
vms:
  - {name: vm2, memory: 2GiB, maxRestarts: 15, maxRelocates: 15, owner: node2}
timeline:
  - {at: 45.615255908s, config: {lease.duration: 28s}}
  - {at: 60.686730121s, config: {lease.duration: 3s500ms}}
  - {at: 62.164193697s, vote: {node: node1, voter: false}}
  - {at: 62.792920495s, renewals: {node: node1, up: false}}
  - {at: 64.052300225s, slowToStop: {node: node2, pause: 2.396720751s, turnOff: 1.645038043s}}
  - {at: 85.504614571s, sleep: {node: node3, asleep: true}}
  - {at: 90.513882498s, config: {lease.duration: 27s}}
repairAt: 166s
expect:
  vms: {vm2: {state: running, restarts: 0}}
