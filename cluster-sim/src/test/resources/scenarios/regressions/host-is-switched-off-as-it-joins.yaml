# A host dies just as it has joined. When it joins again, it has not been silent, and its device must leave it on.
name: host is switched off as it joins
seed: 801298
nodes:
  - {name: node1, fencing: device}
  - {name: node2}
  - {name: node3, fencing: device}
  - {name: node4, fencing: device}
servers: 3
driftPpm: 400
registrations: false
atomicSwitchOver: false
secondNetwork: true
featureLevel: 6
settings: {failover.startsPerNode: 1, failover.quarantineDuration: 1m}
vms:
  - {name: vm1, owner: node3}
  - {name: vm2, owner: node1}
  - {name: vm3, memory: 3GiB, owner: node4}
  - {name: vm4, owner: node2}
  - {name: vm5, owner: node1}
  - {name: vm6, memory: 3GiB, owner: node3}
  - {name: vm7, memory: 2GiB, owner: node1}
  - {name: vm8, owner: node3}
  - {name: vm9, owner: node2}
  - {name: vm10, memory: 2GiB, liveMigratable: false, owner: node2}
faultRates: {callFailure: 0.08087721071637269, callHang: 0.00889730115653199, hangFor: 6.613055224s, lag: 0.279247097414155, lagBy: 0.573417465s, refusal: 0.12131195130048687}
timeline:
  - {at: 13.547535213s, ambush: {when: arrived, then: [{at: 0s, coordinationLink: {node: node1, up: false}}, {at: 0.067119554s, power: {node: node2, on: false}}, {at: 8.60678064s, coordinationLink: {node: node1, up: true}}, {at: 28.191561294s, power: {node: node2, on: true}}]}}
  - {at: 13.548535213s, migrate: {vm: vm9, to: node1, withStorage: /vms}}
  - {at: 20.579653095s, coordinationLink: {node: node1, up: false}}
  - {at: 22.27738523s, coordinationLink: {node: node1, up: true}}
  - {at: 25.763190593s, coordinationLink: {node: node2, up: false}}
  - {at: 32.947006282s, coordinationLink: {node: node2, up: false}}
  - {at: 45.712847244s, ambush: {when: paused, then: [{at: 0s, coordinationLink: {node: node1, up: false}}, {at: 0.21182827s, power: {node: node4, on: false}}, {at: 21.777705633s, coordinationLink: {node: node1, up: true}}, {at: 32.569118271s, power: {node: node4, on: true}}]}}
  - {at: 45.713847244s, migrate: {vm: vm7, to: node1, withStorage: /vms}}
  - {at: 55.840101129s, coordinationLink: {node: node2, up: false}}
  - {at: 56.590413097s, coordinationLink: {node: node2, up: true}}
  - {at: 67.88439719s, coordinationLink: {node: node2, up: true}}
  - {at: 69.430077367s, coordinationLink: {node: node3, up: false}}
  - {at: 70.057113704s, ambush: {when: paused, then: [{at: 0s, coordinationLink: {node: node4, up: false}}, {at: 0.034430571s, power: {node: node3, on: false}}, {at: 21.172116693s, coordinationLink: {node: node4, up: true}}, {at: 28.885654222s, power: {node: node3, on: true}}]}}
  - {at: 70.058113704s, migrate: {vm: vm10, to: node4, withStorage: /vms}}
  - {at: 73.264344977s, coordinationLink: {node: node3, up: true}}
  - {at: 75.536675948s, ambush: {when: paused, then: [{at: 0s, coordinationLink: {node: node1, up: false}}, {at: 0.15265053s, power: {node: node4, on: false}}, {at: 20.17859462s, coordinationLink: {node: node1, up: true}}, {at: 21.962875103s, power: {node: node4, on: true}}]}}
  - {at: 75.537675948s, migrate: {vm: vm7, to: node1, withStorage: /vms}}
  - {at: 77.857189528s, ambush: {when: paused, then: [{at: 0s, coordinationLink: {node: node2, up: false}}, {at: 0.151967839s, power: {node: node4, on: false}}, {at: 13.892977002s, coordinationLink: {node: node2, up: true}}, {at: 31.665601287s, power: {node: node4, on: true}}]}}
  - {at: 77.858189528s, migrate: {vm: vm8, to: node2, withStorage: /vms}}
  - {at: 79.488896801s, coordinationLink: {node: node3, up: false}}
  - {at: 80.933497482s, ambush: {when: arrived, then: [{at: 0s, coordinationLink: {node: node4, up: false}}, {at: 0.161950603s, power: {node: node1, on: false}}, {at: 24.64516102s, coordinationLink: {node: node4, up: true}}, {at: 30.548049982s, power: {node: node1, on: true}}]}}
  - {at: 80.934497482s, migrate: {vm: vm4, to: node4, withStorage: /vms}}
  - {at: 82.407480905s, coordinationLink: {node: node3, up: true}}
  - {at: 82.592740693s, coordinationLink: {node: node2, up: true}}
  - {at: 82.92765167s, ambush: {when: executes, then: [{at: 0s, coordinationLink: {node: node3, up: false}}, {at: 0.197251173s, power: {node: node2, on: false}}, {at: 21.347154164s, coordinationLink: {node: node3, up: true}}, {at: 31.740684544s, power: {node: node2, on: true}}]}}
  - {at: 82.92865167s, migrate: {vm: vm2, to: node3, withStorage: /vms}}
  - {at: 87.525784754s, coordinationLink: {node: node4, up: false}}
  - {at: 87.603331839s, coordinationLink: {node: node2, up: false}}
  - {at: 89.131053246s, coordinationLink: {node: node4, up: true}}
  - {at: 92.270513502s, ambush: {when: executes, then: [{at: 0s, coordinationLink: {node: node2, up: false}}, {at: 0.29226256s, power: {node: node3, on: false}}, {at: 17.322570688s, coordinationLink: {node: node2, up: true}}, {at: 29.244742363s, power: {node: node3, on: true}}]}}
  - {at: 92.271513502s, migrate: {vm: vm5, to: node2, withStorage: /vms}}
  - {at: 92.609434226s, coordinationLink: {node: node3, up: false}}
  - {at: 106.229375923s, coordinationLink: {node: node2, up: true}}
  - {at: 106.396477727s, coordinationLink: {node: node3, up: true}}
repairAt: 153s
