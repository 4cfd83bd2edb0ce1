# node1 is isolated and fenced, and reports its running roles just before it rejoins.
name: roles that run on a fenced host have not gone down
seed: 7910482
nodes:
  - {name: node1, fencing: device}
  - {name: node2, fencing: device}
  - {name: node3, fencing: device}
  - {name: node4, fencing: device}
  - {name: node5, fencing: device}
servers: 5
driftPpm: 400
registrations: true
atomicSwitchOver: true
secondNetwork: false
vms:
  - {name: vm1, liveMigratable: false, owner: node2}
  - {name: vm2, memory: 2GiB, liveMigratable: false, owner: node2}
  - {name: vm3, memory: 2GiB, liveMigratable: false, owner: node4}
  - {name: vm4, owner: node5}
  - {name: vm5, memory: 2GiB, owner: node2}
  - {name: vm6, memory: 3GiB, owner: node2}
  - {name: vm7, memory: 1GiB, owner: node4}
  - {name: vm8, memory: 2GiB, owner: node3}
  - {name: vm9, owner: node4}
  - {name: vm10, memory: 3GiB, owner: node3}
  - {name: vm11, owner: node3}
windowsCluster: {nodes: [node1, node2, node3, node4, node5], storage: s2d-2019, storageRepair: 21s, roles: [{name: role1, owner: node1, memory: 1GiB}, {name: role2, owner: node5, memory: 1GiB}, {name: role3, owner: node1, memory: 1GiB}, {name: role4, owner: node1, memory: 1GiB, monitored: true}, {name: role5, owner: node5, memory: 1GiB, monitored: true}, {name: role6, owner: node3, memory: 1GiB, monitored: true}]}
timeline:
  - {at: 1s, fileServer: {keeps: 7200s, closes: true}}
  - {at: 46.085374138s, dataFolder: {node: node4, state: failed}}
  - {at: 70.103701261s, dataFolder: {node: node4, state: well}}
  - {at: 72.644611473s, secondNetwork: {node: node3, up: false}}
  - {at: 73.383193846s, network: {node: node3, up: false}}
  - {at: 73.486636964s, oneWay: {node: node3, outgoing: false, up: false}}
  - {at: 74.976207832s, secondNetwork: {node: node3, up: true}}
  - {at: 101.446062705s, network: {node: node3, up: true}}
  - {at: 105.123390963s, oneWay: {node: node3, outgoing: false, up: true}}
  - {at: 109.99043017s, windowsQuarantine: {node: node3, on: true}}
  - {at: 133.044229449s, expireSession: {node: node1}}
  - {at: 140.495799772s, secondNetwork: {node: node4, up: false}}
  - {at: 141.875444755s, network: {node: node4, up: false}}
  - {at: 160.658473433s, network: {node: node4, up: true}}
  - {at: 164.796923887s, secondNetwork: {node: node4, up: true}}
  - {at: 184.731850434s, oneWay: {node: node1, outgoing: true, up: false}}
  - {at: 185.081547633s, windowsIsolation: {node: node1, on: true}}
  - {at: 195.561115993s, dataFolder: {node: node3, state: frozen}}
  - {at: 208.891058031s, secondNetwork: {node: node3, up: false}}
  - {at: 210.574309034s, secondNetwork: {node: node3, up: true}}
  - {at: 212.736408182s, oneWay: {node: node1, outgoing: true, up: true}}
  - {at: 214.707069334s, dataFolder: {node: node3, state: well}}
  - {at: 241.081547633s, windowsIsolation: {node: node1, on: false}}
repairAt: 260s
