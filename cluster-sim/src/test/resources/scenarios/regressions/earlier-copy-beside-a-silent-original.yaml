name: a copy that ran before its VM went missing does not become the VM when the host of the original falls silent
seed: 3576422781
nodes:
  - {name: node1}
  - {name: node2}
  - {name: node3}
  - {name: node4}
servers: 3
driftPpm: 400
registrations: true
atomicSwitchOver: true
secondNetwork: false
settings: {lease.duration: 3500ms, failover.startsPerNode: 1, failover.quarantineDuration: 1m}
vms:
  - {name: vm1, memory: 1GiB, care: moved, owner: node3}
faultRates: {loss: 0.03273850928168842, doubling: 0.03759717181786287, delay: 0.17414099484110301, delayBy: 2.142211266s, callFailure: 0.01612183069584099, callHang: 0.037991944594798245, hangFor: 15.560607289s}
timeline:
  - {at: 6.709133388s, sleep: {node: node1, asleep: true}}
  - {at: 22.135692102s, backup: {vm: vm1, for: 14.297403282s, saves: true}}
  - {at: 24.573585377s, sleep: {node: node1, asleep: false}}
  - {at: 27.016396072s, moveByHand: {vm: vm1, to: node1}}
  - {at: 33.361092735s, copy: {vm: vm1, node: node3}}
  - {at: 33.747168899s, copy: {vm: vm1, node: node2, replica: true}}
  - {at: 34.761785673s, disarm: {reason: a test}}
  - {at: 37.428058624s, start: {vm: vm1}}
  - {at: 40.148702184s, runCopy: {vm: vm1, node: node3, on: true}}
  - {at: 59.628520555s, process: {node: node2, action: restart}}
  - {at: 59.628520555s, process: {node: node3, action: restart}}
  - {at: 59.628520555s, process: {node: node4, action: restart}}
  - {at: 66.281517206s, byHand: {vm: vm1, action: save}}
  - {at: 66.346740742s, moveByHand: {vm: vm1, to: node4}}
  - {at: 84.746655426s, process: {node: node4, action: kill}, wipeDisk: {node: node4}}
  - {at: 107.95498698s, byHand: {vm: vm1, action: start}}
repairAt: 174s
expect:
  vms: {vm1: {node: node4, state: running}}
