name: a planned failover does not wait for a VM that cannot start before it has moved
seed: 9140091
nodes:
  - {name: node1}
  - {name: node2}
servers: 2
driftPpm: 400
registrations: true
atomicSwitchOver: true
secondNetwork: false
vms:
  - {name: vm1, memory: 1GiB, care: moved, plannedFailover: true, owner: node1, replica: node2, startAction: nothing}
  - {name: vm2, memory: 1GiB, startAfter: vm1, care: moved, plannedFailover: true, owner: node1, replica: node2}
  - {name: vm3, memory: 1GiB, startAfter: vm2, care: moved, plannedFailover: true, owner: node1, replica: node2}
faultRates: {loss: 0.21974253927167917, doubling: 0.08016490228664144, delay: 0.13683716742389115, delayBy: 3.34433776s, lag: 0.19605685369935888, lagBy: 3.123622327s, refusal: 0.00430512914062664}
timeline:
  - {at: 17.44625426s, drain: {node: node1}}
  - {at: 58.832118504s, resume: {node: node1, failback: immediate}}
repairAt: 128.832118504s
