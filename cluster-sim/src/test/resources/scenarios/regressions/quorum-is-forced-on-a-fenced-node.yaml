# The only voter left never heard of its own revocation.
name: a fenced node gets no lease from the quorum that is forced on it
seed: 9300034
nodes:
  - {name: node1}
  - {name: node2}
  - {name: node3}
  - {name: node4}
  - {name: node5}
  - {name: node6}
servers: 5
driftPpm: 400
registrations: true
atomicSwitchOver: true
secondNetwork: false
settings: {lease.duration: 3500ms, failover.quarantineAfter: 0, failover.quarantineDuration: 1m}
vms:
  - {name: vm2, memory: 1GiB, owner: node6}
faultRates: {lag: 0.12578919585727022, lagBy: 2.769354192s, refusal: 0.13560196334004296}
timeline:
  - {at: 11.94635986s, network: {node: node2, up: false}}
  - {at: 41.006474683s, power: {node: node1, on: false}}
  - {at: 41.224619996s, power: {node: node5, on: false}}
  - {at: 48.507852835s, forceQuorum: {}}
repairAt: 259s
