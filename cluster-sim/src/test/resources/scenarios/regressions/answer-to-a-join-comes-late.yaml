# The answer to node3's join takes longer than a lease. Meanwhile it renews the lease of its last incarnation.
name: the answer to a join comes late
seed: 40529
nodes:
  - {name: node1}
  - {name: node2}
  - {name: node3}
  - {name: node4}
  - {name: node5}
  - {name: node6}
  - {name: node7}
  - {name: node8}
  - {name: node9}
servers: 5
driftPpm: 400
registrations: true
atomicSwitchOver: true
secondNetwork: true
featureLevel: 6
settings: {failover.quarantineAfter: 0, failover.quarantineDuration: 1m}
vms:
  - {name: vm1, memory: 1GiB, owner: node5}
  - {name: vm2, memory: 1GiB, owner: node1}
  - {name: vm3, memory: 1GiB, owner: node7}
  - {name: vm4, memory: 2GiB, liveMigratable: false, owner: node8}
  - {name: vm5, owner: node3}
  - {name: vm6, memory: 2GiB, owner: node5}
faultRates: {loss: 0.193285227070245, doubling: 0.08946594022529242, delay: 0.061274044054394385, delayBy: 1.29719661s}
timeline:
  - {at: 6.028118594s, partition: {groups: [[node1, node3, node7, node8], [node2, node4, node5, node6, node9]]}}
  - {at: 7.173930371s, process: {node: node6, action: restart}}
  - {at: 8.411759241s, partition: {groups: [[node1, node4, node5, node6, node9], [node2, node3, node7, node8]]}}
  - {at: 11.123358394s, link: {from: node7, to: node8, up: false}}
  - {at: 11.45964459s, heal: {}}
  - {at: 13.054614918s, link: {from: node7, to: node8, up: true}}
  - {at: 14.816215555s, oneWay: {node: node2, outgoing: true, up: false}}
  - {at: 16.533555048s, partition: {groups: [[node1, node3, node4, node5, node6, node7, node9], [node2, node8]]}}
  - {at: 18.147884659s, partition: {groups: [[node1, node2, node4, node5, node6, node7, node8], [node3, node9]]}}
  - {at: 19.831634794s, oneWay: {node: node8, outgoing: true, up: false}}
  - {at: 20.033509132s, oneWay: {node: node2, outgoing: true, up: true}}
  - {at: 20.39307013s, oneWay: {node: node8, outgoing: true, up: true}}
  - {at: 21.491939788s, heal: {}}
  - {at: 21.940038424s, process: {node: node2, action: restart}}
  - {at: 25.269754453s, process: {node: node9, action: restart}}
  - {at: 25.735048351s, link: {from: node8, to: node5, up: false}}
  - {at: 29.502786307s, process: {node: node3, action: restart}}
  - {at: 29.625052711s, link: {from: node8, to: node5, up: true}}
  - {at: 31.642531909s, process: {node: node9, action: restart}}
  - {at: 33.002981475s, oneWay: {node: node6, outgoing: false, up: false}}
  - {at: 33.472909342s, heal: {}}
  - {at: 34.835194794s, process: {node: node2, action: restart}}
  - {at: 35.729727549s, heal: {}}
  - {at: 41.856609793s, process: {node: node1, action: restart}}
  - {at: 43.18656015s, process: {node: node8, action: restart}}
  - {at: 45.869464392s, link: {from: node6, to: node7, up: false}}
  - {at: 45.874915846s, partition: {groups: [[node3, node5, node9], [node1, node2, node4, node6, node7, node8]]}}
  - {at: 46.45309034s, link: {from: node8, to: node9, up: false}}
  - {at: 47.582563236s, link: {from: node6, to: node7, up: true}}
  - {at: 48.281322051s, oneWay: {node: node6, outgoing: false, up: true}}
  - {at: 50.034450137s, link: {from: node7, to: node9, up: false}}
  - {at: 52.441116095s, link: {from: node8, to: node9, up: true}}
  - {at: 53.396914131s, oneWay: {node: node8, outgoing: false, up: false}}
  - {at: 54.580023072s, process: {node: node5, action: restart}}
  - {at: 56.954077941s, oneWay: {node: node8, outgoing: false, up: true}}
  - {at: 57.963065218s, heal: {}}
  - {at: 61.269427346s, process: {node: node3, action: restart}}
  - {at: 63.476858923s, oneWay: {node: node5, outgoing: true, up: false}}
  - {at: 64.492658701s, oneWay: {node: node1, outgoing: true, up: false}}
  - {at: 64.829615433s, oneWay: {node: node1, outgoing: true, up: true}}
  - {at: 64.917925047s, link: {from: node9, to: node8, up: false}}
  - {at: 65.088209432s, link: {from: node7, to: node9, up: true}}
  - {at: 65.399168388s, process: {node: node2, action: restart}}
  - {at: 67.488625445s, link: {from: node9, to: node8, up: true}}
  - {at: 67.540963913s, oneWay: {node: node5, outgoing: false, up: false}}
  - {at: 72.890510279s, oneWay: {node: node5, outgoing: true, up: true}}
  - {at: 85.081760678s, oneWay: {node: node5, outgoing: false, up: true}}
repairAt: 104s
