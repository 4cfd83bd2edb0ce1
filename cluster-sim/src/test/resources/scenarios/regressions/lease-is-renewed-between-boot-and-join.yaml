# node2 is the only voter when it loses its power. After the boot, it renews its former lease before it has joined.
name: a prepared VM starts with its host while failover is suspended, also if the lease comes before the join
seed: 7883379
nodes:
  - {name: node1}
  - {name: node2}
  - {name: node3, witness: true}
servers: 3
driftPpm: 400
registrations: true
atomicSwitchOver: true
secondNetwork: false
settings: {lease.duration: 3500ms, failover.quarantineAfter: 0, failover.quarantineDuration: 1m}
vms:
  - {name: vm1, memory: 1GiB, care: moved, owner: node1, replica: node2, startAction: nothing, samePath: true}
  - {name: vm2, memory: 1GiB, startAfter: vm1, care: moved, owner: node1, replica: node2}
  - {name: vm3, memory: 1GiB, startAfter: vm1, care: moved, prepareReplica: true, owner: node2, replica: node1, startAction: start}
  - {name: vm4, memory: 1GiB, care: moved, owner: node1, replica: node2, startAction: nothing, samePath: true}
faultRates: {loss: 0.07231961141279367, doubling: 0.024235272379741747, delay: 0.12451636858429638, delayBy: 3.108641675s}
timeline:
  - {at: 10s, coordinationLink: {node: node3, up: false}}
  - {at: 11s, disarm: {}}
  - {at: 22s, reboot: {node: node1}}
  - {at: 30s, power: {node: node3, on: false}}
  - {at: 49s, coordinationLink: {node: node3, up: true}}
  - {at: 49s, power: {node: node2, on: false}}
  - {at: 60s, power: {node: node3, on: true}}
  - {at: 86s, process: {node: node3, action: kill}}
  - {at: 93s, power: {node: node2, on: true}}
  - {at: 126s, process: {node: node3, action: restart}}
repairAt: 150s
