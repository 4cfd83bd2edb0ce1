# While node2 is down, a person runs the old copies on node1. The planned failovers then go on without what those wrote.
name: an old copy that runs during a planned failover does not count as uptime
seed: 7921361
nodes:
  - {name: node1}
  - {name: node2}
servers: 2
driftPpm: 400
registrations: true
atomicSwitchOver: true
secondNetwork: false
settings: {lease.duration: 3s500ms, lease.pauseBefore: 1s, failover.quarantineAfter: 0, failover.quarantineDuration: 1m, health.emptyOnFault: false}
vms:
  - {name: vm1, memory: 1GiB, care: moved, plannedFailover: true, owner: node1, replica: node2, startAction: start}
  - {name: vm2, memory: 1GiB, startAfter: vm1, care: moved, plannedFailover: true, owner: node1, replica: node2, samePath: true}
faultRates: {loss: 0.19297249953900106, doubling: 0.0031566643653170748, delay: 0.0858554150129942, delayBy: 0.862324478s, callFailure: 0.08791606643649504, callHang: 0.001069650172720038, hangFor: 25.17955292s, lag: 0.3397334332093928, lagBy: 0.999358059s, refusal: 0.1874638855085524}
timeline:
  - {at: 14.143822437s, ambush: {when: prepared, then: [{at: 0.00258855s, coordinationLink: {node: node1, up: false}}, {at: 14.47877131s, coordinationLink: {node: node1, up: true}}]}}
  - {at: 14.143822437s, ambush: {when: preparation-cancelled, then: [{at: 0.003603536s, cancel: {vm: vm1}}]}}
  - {at: 14.143822437s, ambush: {when: failing-over, then: [{at: 0.334758729s, power: {node: node2, on: false}}, {at: 5.334758729s, runOldCopy: {vm: vm1}}, {at: 5.334758729s, runOldCopy: {vm: vm2}}, {at: 25.334758729s, power: {node: node2, on: true}}]}}
  - {at: 15.143822437s, drain: {node: node1}}
  - {at: 28.49897938s, ambush: {when: reversed, then: [{at: 0.911570953s, stop: {vm: vm1}}, {at: 2.123943451s, start: {vm: vm1}}]}}
  - {at: 73.602449673s, resume: {node: node1, failback: immediate}}
repairAt: 143.602449673s
