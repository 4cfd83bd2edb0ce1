# The VM ran on node1 while its old guest stood paused on node3. 'vm start' must not resume that guest.
name: an outdated paused guest is added again
seed: 8800597
nodes:
  - {name: node1}
  - {name: node2}
  - {name: node3}
  - {name: node4}
  - {name: node5}
servers: 5
driftPpm: 400
registrations: true
atomicSwitchOver: true
secondNetwork: false
settings: {lease.duration: 3500ms, failover.quarantineAfter: 0, failover.quarantineDuration: 1m}
vms:
  - {name: vm2, owner: node3}
faultRates: {callFailure: 0.07740347658986294, callHang: 0.014732113640661782, hangFor: 16.021804921s}
timeline:
  - {at: 1s, fileServer: {keeps: 7200s, closes: true, reopens: true}}
  - {at: 13.488337868s, network: {node: node3, up: false}}
  - {at: 17.838484146s, remove: {vm: vm2}}
  - {at: 18.805905399s, network: {node: node3, up: true}}
  - {at: 135.330586468s, crash: {vm: vm2}}
  - {at: 136.797811641s, add: {vm: vm2}}
repairAt: 199s
