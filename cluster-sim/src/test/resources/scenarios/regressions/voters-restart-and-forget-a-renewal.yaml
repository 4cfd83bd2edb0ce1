# A host is heard only by its voters, and all agents restart. It is not fenced for what the voters have forgotten.
name: voters-restart-and-forget-a-renewal
seed: 360758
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
secondNetwork: true
featureLevel: 6
settings: {failover.quarantineAfter: 0, failover.quarantineDuration: 1m}
vms:
  - {name: vm1, owner: node5}
  - {name: vm2, memory: 2GiB, owner: node5}
  - {name: vm3, memory: 1GiB, liveMigratable: false, owner: node1}
  - {name: vm4, memory: 3GiB, owner: node1}
timeline:
  - {at: 14.734341289s, coordinationLink: {node: node2, up: false}}
  - {at: 25.453257978s, process: {node: node1, action: restart}}
  - {at: 25.453257978s, process: {node: node2, action: restart}}
  - {at: 25.453257978s, process: {node: node3, action: restart}}
  - {at: 25.453257978s, process: {node: node4, action: restart}}
  - {at: 25.453257978s, process: {node: node5, action: restart}}
  - {at: 27.706099631s, coordinationLink: {node: node2, up: false}}
  - {at: 28.442469831s, coordinationLink: {node: node2, up: true}}
  - {at: 36.76485846s, coordinationLink: {node: node1, up: false}, network: {node: node1, up: false}}
  - {at: 37.121492431s, coordinationLink: {node: node2, up: true}}
  - {at: 38.298457185s, process: {node: node3, action: kill}, wipeDisk: {node: node3}}
  - {at: 42.240393596s, process: {node: node3, action: restart}}
  - {at: 49.290625142s, process: {node: node1, action: restart}}
  - {at: 49.290625142s, process: {node: node2, action: restart}}
  - {at: 49.290625142s, process: {node: node5, action: restart}}
  - {at: 61.821311937s, network: {node: node1, up: true}}
  - {at: 73.615616426s, process: {node: node1, action: restart}}
  - {at: 73.615616426s, process: {node: node2, action: restart}}
  - {at: 73.615616426s, process: {node: node3, action: restart}}
  - {at: 73.615616426s, process: {node: node4, action: restart}}
  - {at: 73.615616426s, process: {node: node5, action: restart}}
  - {at: 77.966656869s, coordinationLink: {node: node1, up: true}}
  - {at: 94.925998659s, process: {node: node1, action: restart}}
  - {at: 94.925998659s, process: {node: node2, action: restart}}
  - {at: 94.925998659s, process: {node: node3, action: restart}}
  - {at: 94.925998659s, process: {node: node5, action: restart}}
  - {at: 94.925998659s, process: {node: node6, action: restart}}
  - {at: 109.038520312s, coordinationLink: {node: node1, up: false}}
  - {at: 114.663525683s, coordinationLink: {node: node4, up: false}, network: {node: node4, up: false}}
  - {at: 117.836086527s, coordinationLink: {node: node4, up: false}, network: {node: node4, up: false}}
  - {at: 118.540953772s, fence: {node: node4}}
  - {at: 119.944962434s, process: {node: node2, action: restart}}
  - {at: 119.944962434s, process: {node: node5, action: restart}}
  - {at: 119.944962434s, process: {node: node6, action: restart}}
  - {at: 123.582791441s, coordinationLink: {node: node6, up: false}}
  - {at: 123.77241817s, network: {node: node4, up: true}}
  - {at: 129.198403286s, coordinationLink: {node: node4, up: true}}
  - {at: 130.853433757s, coordinationLink: {node: node6, up: true}}
  - {at: 132.604694322s, process: {node: node4, action: restart}}
  - {at: 132.604694322s, process: {node: node6, action: restart}}
  - {at: 153.745728704s, coordinationLink: {node: node1, up: true}}
repairAt: 158s
