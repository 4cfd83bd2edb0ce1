# No VM is called safe while a voter that lost its disk would be needed.
name: wiped-voter-is-no-spare
seed: 5000328
nodes:
  - {name: node1}
  - {name: node2}
  - {name: node3}
servers: 3
driftPpm: 400
registrations: false
atomicSwitchOver: false
secondNetwork: false
settings: {lease.duration: 12s250ms, failover.startsPerNode: 1, failover.quarantineDuration: 1m}
vms:
  - {name: vm1, memory: 3GiB, maxRestarts: 15, maxRelocates: 15, owner: node1}
timeline:
  - {at: 9.508507396s, power: {node: node2, on: false}}
  - {at: 13.743924979s, process: {node: node3, action: kill}, wipeDisk: {node: node3}}
  - {at: 32.901877446s, power: {node: node3, on: false}}
repairAt: 45s
