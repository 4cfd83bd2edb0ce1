# An agent freezes just before it turns a VM off, and the stop is called off. That counts as a late call.
name: stop-delivered-late
seed: 4
nodes:
  - {name: node1}
  - {name: node2}
  - {name: node3}
servers: 3
driftPpm: 200
registrations: false
settings: {lease.duration: 30s, failover.suspectAfter: 25s}
vms:
  - {name: vm1, memory: 1GiB, owner: node3}
timeline:
  # If node3 is the coordinator, the start waits for an election. The freeze must last over 10 s longer than that.
  - {at: 19s, freezeBeforeCall: {node: node3, for: 21s}}
  - {at: 20s, stop: {vm: vm1, off: true}}
  - {at: 20.36s, start: {vm: vm1}}
repairAt: 50s
until: 140s
