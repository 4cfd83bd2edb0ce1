# Both ensembles have the epoch 2, and the old coordinator hears late that its session has ended.
name: a coordinator from before a forced quorum writes nothing in its next session
seed: 60
nodes:
  - {name: node1, fencing: device}
  - {name: node2, fencing: device}
servers: 2
driftPpm: 400
registrations: true
atomicSwitchOver: true
secondNetwork: false
settings: {lease.duration: 3500ms, failover.quarantineAfter: 0, failover.quarantineDuration: 1m}
vms:
  - {name: vm1, memory: 1GiB, care: moved, owner: node1, replica: node2, samePath: true}
faultRates: {loss: 0.17944401842689053, doubling: 0.029678699267662523, delay: 0.15194547324061036, delayBy: 1.859693352s}
timeline:
  - {at: 11.461292719s, shutdown: {node: node2}}
  - {at: 31.540272653s, shutdown: {node: node1}}
  - {at: 91.540272653s, power: {node: node2, on: true}}
  - {at: 132.540272653s, forceQuorum: {node: node2}}
  - {at: 192.540272653s, partition: {groups: [[node1], [node2]]}}
  - {at: 192.540272653s, power: {node: node1, on: true}}
repairAt: 282.789663684s
