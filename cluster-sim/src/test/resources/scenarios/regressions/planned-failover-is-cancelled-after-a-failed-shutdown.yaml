# The guest may still act on the request, which must not keep the cancelled drain open.
name: a drain ends when it is cancelled after the shutdown for a planned failover has failed
seed: 6500093
nodes:
  - {name: node1, fencing: device}
  - {name: node2, fencing: device}
  - {name: node3, witness: true}
servers: 3
driftPpm: 400
registrations: true
atomicSwitchOver: true
secondNetwork: false
settings: {lease.duration: 17s250ms, lease.pauseBefore: 6s}
vms:
  - {name: vm1, memory: 1GiB, care: moved, plannedFailover: true, owner: node1, state: off, replica: node2, startAction: nothing, samePath: true}
  - {name: vm2, memory: 1GiB, startAfter: vm1, care: moved, owner: node1, state: off, replica: node2, samePath: true}
  - {name: vm3, memory: 1GiB, startAfter: vm2, care: moved, prepareReplica: true, plannedFailover: true, owner: node1, replica: node2, startAction: nothing}
faultRates: {loss: 0.07689660745638685, doubling: 0.03811402507793713, delay: 0.15255602108088354, delayBy: 2.183455615s, callFailure: 0.1378039254878634, callHang: 0.04838092528318926, hangFor: 2.851869204s}
timeline:
  - {at: 22.663426296s, ambush: {when: failed-over, then: [{at: 0.002987969s, power: {node: node2, on: false}}, {at: 5.002987969s, runOldCopy: {vm: vm1}}, {at: 5.002987969s, runOldCopy: {vm: vm2}}, {at: 5.002987969s, runOldCopy: {vm: vm3}}, {at: 25.002987969s, power: {node: node2, on: true}}]}}
  - {at: 23.663426296s, drain: {node: node1, force: true}}
  - {at: 30.124897647s, disarm: {reason: a test}}
  - {at: 36.646303186s, resume: {node: node1, failback: immediate}}
  - {at: 48.795714792s, arm: {}}
  - {at: 97.452421194s, coordinationLink: {node: node2, up: false}}
  - {at: 99.9419958s, coordinationLink: {node: node2, up: true}}
repairAt: 106.646303186s
