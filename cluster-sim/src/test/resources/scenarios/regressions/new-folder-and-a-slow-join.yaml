# node4 loses its data folder. On a lossy network, its next agent needs longer to join than the lease lasts.
name: new folder and a slow join
seed: 520947
nodes:
  - {name: node1}
  - {name: node2}
  - {name: node3}
  - {name: node4}
  - {name: node5}
  - {name: node6}
  - {name: node7}
  - {name: node8}
servers: 5
driftPpm: 400
registrations: true
atomicSwitchOver: true
secondNetwork: false
featureLevel: 6
settings: {lease.duration: 12s250ms, failover.quarantineAfter: 0, failover.quarantineDuration: 1m, health.emptyOnFault: true}
vms:
  - {name: vm1, memory: 2GiB, owner: node3}
  - {name: vm2, memory: 1GiB, owner: node3}
  - {name: vm3, liveMigratable: false, owner: node1}
  - {name: vm4, owner: node8}
  - {name: vm5, owner: node5}
  - {name: vm6, memory: 2GiB, owner: node2}
  - {name: vm7, memory: 2GiB, owner: node7}
  - {name: vm8, memory: 2GiB, owner: node1}
  - {name: vm9, memory: 1GiB, owner: node6, state: off}
  - {name: vm10, owner: node6}
  - {name: vm11, memory: 2GiB, owner: node2}
  - {name: vm12, owner: node5}
faultRates: {loss: 0.08520719134570365, doubling: 0.049369856606069275, delay: 0.19537622968801704, delayBy: 1.342113585s}
timeline:
  - {at: 7.125298894s, process: {node: node3, action: restart}}
  - {at: 9.193932736s, process: {node: node1, action: restart}}
  - {at: 17.468717657s, process: {node: node2, action: restart}}
  - {at: 20.455832909s, network: {node: node6, up: false}}
  - {at: 32.803125989s, network: {node: node6, up: true}}
  - {at: 34.29590876s, clock: {node: node8, driftPpm: 199}}
  - {at: 40.024100222s, process: {node: node7, action: kill}}
  - {at: 40.460392156s, process: {node: node8, action: kill}}
  - {at: 43.40314386s, process: {node: node7, action: restart}}
  - {at: 45.450330896s, process: {node: node7, action: restart}}
  - {at: 45.452439771s, process: {node: node8, action: restart}}
  - {at: 52.604615443s, process: {node: node6, action: kill}}
  - {at: 56.072459012s, network: {node: node7, up: false}}
  - {at: 65.330832648s, process: {node: node1, action: restart}}
  - {at: 67.210582163s, process: {node: node6, action: restart}}
  - {at: 78.733308836s, process: {node: node6, action: restart}}
  - {at: 79.934932177s, network: {node: node7, up: true}}
  - {at: 81.828483343s, clock: {node: node7, driftPpm: 264}}
  - {at: 104.873394319s, process: {node: node2, action: restart}}
  - {at: 104.963311395s, network: {node: node4, up: false}}
  - {at: 106.847485061s, network: {node: node2, up: false}}
  - {at: 107.503045731s, oneWay: {node: node2, outgoing: true, up: false}}
  - {at: 116.205197613s, network: {node: node2, up: true}}
  - {at: 117.480034251s, network: {node: node4, up: true}}
  - {at: 127.288784372s, oneWay: {node: node2, outgoing: true, up: false}}
  - {at: 133.646171532s, process: {node: node1, action: restart}}
  - {at: 141.584404038s, process: {node: node2, action: restart}}
  - {at: 143.284446133s, clock: {node: node1, driftPpm: 245}}
  - {at: 147.035090319s, oneWay: {node: node2, outgoing: true, up: true}}
  - {at: 149.437375391s, oneWay: {node: node2, outgoing: true, up: true}}
  - {at: 161.699350911s, process: {node: node4, action: kill}, wipeDisk: {node: node4}}
  - {at: 164.366850966s, process: {node: node1, action: restart}}
  - {at: 168.663806788s, process: {node: node4, action: restart}}
  - {at: 174.976032824s, process: {node: node6, action: kill}}
  - {at: 180.922756151s, process: {node: node6, action: restart}}
repairAt: 208s
