# The guest may still act on the request, which must not keep the drain open past its deadline.
name: a drain ends at its deadline after the shutdown for a planned failover has failed
seed: 1565702740
nodes:
  - {name: node1, fencing: device}
  - {name: node2, fencing: device}
  - {name: node3, witness: true}
servers: 3
driftPpm: 400
registrations: true
atomicSwitchOver: true
secondNetwork: false
vms:
  - {name: vm1, memory: 1GiB, care: moved, prepareReplica: true, plannedFailover: true, owner: node1, replica: node2}
  - {name: vm2, memory: 1GiB, startAfter: vm1, care: moved, plannedFailover: true, owner: node1, replica: node2, samePath: true}
faultRates: {callFailure: 0.17427103558355192, callHang: 0.07961348118615569, hangFor: 13.368134471s, lag: 0.29380596211680476, lagBy: 1.817905279s, refusal: 0.009909967144751498}
timeline:
  - {at: 18.648544505s, startMaintenance: {limit: 240s}}
  - {at: 74.713513522s, stop: {vm: vm2}}
  - {at: 77.358593539s, start: {vm: vm2}}
repairAt: 342.648544505s
