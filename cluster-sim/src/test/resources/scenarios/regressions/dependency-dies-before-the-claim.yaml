# vm14 is given to node5, which has lost ZooKeeper. Then the host of vm1 dies. On its next host, vm14 must start after vm1.
name: dependency dies before the claim
seed: 630685
nodes:
  - {name: node1, memory: 8GiB}
  - {name: node2, memory: 8GiB}
  - {name: node3, memory: 8GiB}
  - {name: node4, memory: 8GiB}
  - {name: node5, memory: 8GiB}
  - {name: node6, memory: 8GiB}
  - {name: node7, memory: 8GiB}
  - {name: node8, memory: 8GiB}
servers: 5
driftPpm: 400
registrations: false
atomicSwitchOver: false
secondNetwork: false
featureLevel: 6
settings: {lease.duration: 12s250ms, failover.quarantineAfter: 0, failover.quarantineDuration: 1m, health.emptyOnFault: true}
vms:
  - {name: vm1, priority: low, readyAfter: 2s, owner: node1}
  - {name: vm2, memory: 3GiB, priority: low, owner: node2}
  - {name: vm3, memory: 2GiB, readyAfter: 2s, owner: node3}
  - {name: vm4, priority: low, liveMigratable: false, startAfter: vm2, readyAfter: 2s, owner: node4}
  - {name: vm5, memory: 1GiB, priority: low, readyAfter: 4s, owner: node5}
  - {name: vm6, memory: 1GiB, priority: high, readyAfter: 3s, owner: node6}
  - {name: vm7, memory: 2GiB, priority: low, readyAfter: 3s, owner: node7}
  - {name: vm8, priority: high, liveMigratable: false, readyAfter: 1s, owner: node8}
  - {name: vm9, memory: 1GiB, priority: high, readyAfter: 3s, owner: node5}
  - {name: vm10, memory: 2GiB, liveMigratable: false, startAfter: vm5, readyAfter: 1s, owner: node6}
  - {name: vm11, memory: 1GiB, priority: low, startAfter: vm8, readyAfter: 4s, owner: node3}
  - {name: vm12, memory: 3GiB, readyAfter: 1s, owner: node5}
  - {name: vm13, readyAfter: 1s, owner: node7, state: off}
  - {name: vm14, memory: 1GiB, priority: low, startAfter: vm1, readyAfter: 2s, owner: node2}
  - {name: vm15, memory: 3GiB, priority: low, owner: node3}
timeline:
  - {at: 5.598756496s, process: {node: node7, action: freeze}}
  - {at: 9.264531777s, process: {node: node7, action: thaw}}
  - {at: 32.555328469s, process: {node: node4, action: kill}}
  - {at: 36.351654495s, process: {node: node4, action: restart}}
  - {at: 37.664919062s, process: {node: node2, action: freeze}}
  - {at: 49.863609117s, power: {node: node7, on: false}}
  - {at: 50.576149068s, process: {node: node3, action: kill}}
  - {at: 54.57684689s, power: {node: node3, on: false}}
  - {at: 55.697857292s, process: {node: node2, action: thaw}}
  - {at: 55.747825038s, process: {node: node3, action: restart}}
  - {at: 63.033411959s, process: {node: node4, action: freeze}}
  - {at: 64.312590928s, power: {node: node6, on: false}}
  - {at: 65.891800738s, coordinationLink: {node: node7, up: false}}
  - {at: 68.741991767s, process: {node: node4, action: thaw}}
  - {at: 68.751661809s, power: {node: node6, on: true}}
  - {at: 75.037594256s, power: {node: node7, on: true}}
  - {at: 79.213237689s, process: {node: node3, action: kill}}
  - {at: 79.897195063s, coordinationLink: {node: node8, up: false}}
  - {at: 80.848270185s, process: {node: node3, action: restart}}
  - {at: 81.261583322s, coordinationLink: {node: node8, up: true}}
  - {at: 82.429181829s, process: {node: node3, action: freeze}}
  - {at: 82.875027488s, process: {node: node8, action: kill}}
  - {at: 85.219461601s, process: {node: node2, action: freeze}}
  - {at: 85.382408475s, power: {node: node3, on: true}}
  - {at: 85.978894347s, process: {node: node8, action: restart}}
  - {at: 87.3319473s, process: {node: node3, action: thaw}}
  - {at: 91.632126409s, process: {node: node7, action: freeze}}
  - {at: 95.522334328s, coordinationLink: {node: node7, up: true}}
  - {at: 95.683821703s, process: {node: node7, action: thaw}}
  - {at: 98.055688802s, coordinationLink: {node: node5, up: false}}
  - {at: 100.526450145s, power: {node: node1, on: false}}
  - {at: 118.423828414s, process: {node: node2, action: thaw}}
  - {at: 126.46609315s, ambush: {when: arrived, then: [{at: 0.016037801s, freezeBeforeCall: {node: node3, for: 0.8779459s}}]}}
  - {at: 132.665025888s, coordinationLink: {node: node5, up: true}}
  - {at: 133.578746618s, process: {node: node5, action: freeze}}
  - {at: 134.509158829s, process: {node: node5, action: thaw}}
  - {at: 136.164808586s, power: {node: node1, on: true}}
  - {at: 138.397150832s, process: {node: node2, action: kill}}
  - {at: 139.828998251s, coordinationLink: {node: node6, up: false}}
  - {at: 141.084340736s, ambush: {when: epoch, then: [{at: 0.018972155s, oneWay: {node: node8, outgoing: false, up: false}}, {at: 21.910535708s, oneWay: {node: node8, outgoing: false, up: true}}, {at: 0.018510897s, freezeBeforeCheck: {node: node1, for: 33.768600367s}}, {at: 0.924363778s, process: {node: node7, action: freeze}}, {at: 2.997457902s, process: {node: node7, action: thaw}}]}}
  - {at: 143.907221899s, process: {node: node2, action: restart}}
  - {at: 157.540586166s, process: {node: node2, action: freeze}}
  - {at: 172.014180423s, coordinationLink: {node: node6, up: true}}
  - {at: 180.999932772s, power: {node: node5, on: false}}
  - {at: 181.420877598s, power: {node: node3, on: false}}
  - {at: 184.238421026s, power: {node: node3, on: true}}
  - {at: 184.803853643s, process: {node: node3, action: freeze}}
  - {at: 185.891666962s, power: {node: node5, on: true}}
  - {at: 190.185203979s, process: {node: node3, action: thaw}}
  - {at: 190.543633386s, process: {node: node2, action: thaw}}
repairAt: 234s
