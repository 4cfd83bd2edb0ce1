# node2 is still leaving when the last host is lost, and it has one of the three ZooKeeper servers.
name: validate does not count on a host that is shutting down
seed: 7100275
nodes:
  - {name: node1, fencing: device}
  - {name: node2}
  - {name: node3, fencing: device}
  - {name: node4, fencing: device}
servers: 3
driftPpm: 400
registrations: false
atomicSwitchOver: false
secondNetwork: false
settings: {lease.duration: 12s250ms, failover.quarantineAfter: 0, failover.quarantineDuration: 1m}
vms:
  - {name: vm1, memory: 2GiB, liveMigratable: false, owner: node2}
timeline:
  - {at: 18.211317554s, blueScreen: {node: node1}}
  - {at: 36.302608699s, config: {lease.duration: 31s}}
  - {at: 48.227236601s, config: {lease.duration: 11s}}
  - {at: 50.615540697s, process: {node: node3, action: freeze}}
  - {at: 76.388289212s, power: {node: node1, on: true}}
  - {at: 99.608481803s, coordination: {up: false}}
  - {at: 104.113072198s, oneWay: {node: node3, outgoing: true, up: false}}
  - {at: 104.24487617s, coordination: {up: true}}
  - {at: 107.013621068s, shutdown: {node: node2}}
repairAt: 145s
