# node2 votes alone, is cut off, begins to fence the witness and dies. No voter is left to finish that fencing.
name: only voter dies while it fences the witness
seed: 77000035
nodes:
  - {name: node1, fencing: device}
  - {name: node2, fencing: device}
  - {name: node3, witness: true}
servers: 3
driftPpm: 400
registrations: true
atomicSwitchOver: true
secondNetwork: false
settings: {lease.duration: 3500ms, failover.quarantineAfter: 0, failover.quarantineDuration: 1m}
vms:
  - {name: vm1, memory: 1GiB, owner: node1, state: off}
  - {name: vm2, memory: 1GiB, owner: node2}
  - {name: vm3, memory: 1GiB, owner: node2}
  - {name: vm4, owner: node2}
faultRates: {lag: 0.07142440135755324, lagBy: 1.276995018s, refusal: 0.16052550095221035}
timeline:
  - {at: 10s, power: {node: node1, on: false}}
  - {at: 601s, fileServer: {keeps: 64s}}
  - {at: 619.465966598s, coordinationLink: {node: node1, up: false}}
  - {at: 624.019933317s, network: {node: node2, up: false}}
  - {at: 625.146641464s, coordinationLink: {node: node1, up: true}}
  - {at: 630.066565166s, network: {node: node2, up: false}}
  - {at: 630.810699574s, network: {node: node3, up: false}}
  - {at: 631.095136543s, network: {node: node3, up: true}}
  - {at: 635.171333221s, power: {node: node1, on: true}}
  - {at: 638.804979268s, power: {node: node2, on: false}}
  - {at: 639.081534328s, network: {node: node2, up: false}}
repairAt: 643s
