# An agent's call to pause vm2 hangs, and takes effect after the agent has restarted and the care was lowered.
name: pause lands after the care was lowered
seed: 820119
nodes:
  - {name: node1, fencing: device}
  - {name: node2, fencing: device}
  - {name: node3, fencing: device}
servers: 3
driftPpm: 400
registrations: true
atomicSwitchOver: true
secondNetwork: false
featureLevel: 6
settings: {failover.quarantineAfter: 0, failover.quarantineDuration: 1m}
vms:
  - {name: vm1, owner: node1}
  - {name: vm2, owner: node2}
  - {name: vm3, memory: 3GiB, owner: node2}
  - {name: vm4, memory: 3GiB, owner: node3}
  - {name: vm5, memory: 2GiB, owner: node1}
  - {name: vm6, memory: 2GiB, liveMigratable: false, owner: node3}
faultRates: {callFailure: 0.17232878957312792, callHang: 0.0539700624017898, hangFor: 27.809416181s}
timeline:
  - {at: 1s, fileServer: {keeps: 34s}}
  - {at: 5.879438471s, power: {node: node3, on: false}}
  - {at: 7.424113337s, coordinationLink: {node: node2, up: false}}
  - {at: 7.831406717s, set: {vm: vm1, care: watched}}
  - {at: 8.45963329s, leaderChange: {}}
  - {at: 12.331058765s, remove: {vm: vm4}}
  - {at: 12.774209406s, loseGuard: {node: node3, hangs: true}}
  - {at: 12.81169414s, coordinationLink: {node: node2, up: true}}
  - {at: 14.498253324s, bystander: {node: node3}}
  - {at: 14.850918042s, loseGuard: {node: node3}}
  - {at: 16.035958263s, set: {vm: vm5, care: protected}}
  - {at: 17.02262091s, process: {node: node1, action: restart}}
  - {at: 17.02262091s, process: {node: node3, action: restart}}
  - {at: 17.705723117s, nameAlike: {vm: vm5}}
  - {at: 18.833396014s, network: {node: node2, up: false}}
  - {at: 20.924697898s, network: {node: node3, up: false}}
  - {at: 22.226497756s, power: {node: node3, on: true}}
  - {at: 23.626590633s, network: {node: node2, up: true}}
  - {at: 25.690481123s, set: {vm: vm2, care: moved}}
  - {at: 25.841114172s, process: {node: node2, action: restart}}
  - {at: 26.474731372s, loseGuard: {node: node2}}
  - {at: 26.702063584s, power: {node: node3, on: false}}
  - {at: 28.522767882s, coordinationLink: {node: node1, up: false}}
  - {at: 29.21189747s, bystander: {node: node1}}
  - {at: 31.146854106s, remove: {vm: vm4}}
  - {at: 31.190567345s, bystander: {node: node2}}
  - {at: 31.799770176s, coordinationLink: {node: node1, up: true}}
  - {at: 31.818092315s, add: {vm: vm4, memory: 3GiB}}
  - {at: 32.369514889s, loseGuard: {node: node2}}
  - {at: 33.30804223s, crash: {vm: vm4}}
  - {at: 33.5986296s, leaderChange: {}}
  - {at: 34.054561111s, set: {vm: vm4, care: protected}}
  - {at: 37.302319042s, loseGuard: {node: node3, hangs: true}}
  - {at: 37.663341453s, remove: {vm: vm1}}
  - {at: 37.672049154s, network: {node: node3, up: false}}
  - {at: 38.698453724s, network: {node: node1, up: false}}
  - {at: 40.090493118s, network: {node: node1, up: false}}
  - {at: 40.11496759s, network: {node: node3, up: true}}
  - {at: 40.940700676s, network: {node: node1, up: true}}
  - {at: 41.345159301s, network: {node: node1, up: true}}
  - {at: 41.572481966s, network: {node: node3, up: true}}
  - {at: 42.627360241s, add: {vm: vm4, memory: 3GiB}}
  - {at: 43.97354584s, remove: {vm: vm6}}
  - {at: 44.646265341s, network: {node: node2, up: false}}
  - {at: 45.083684346s, rename: {vm: vm2}}
  - {at: 45.78075573s, add: {vm: vm6, memory: 2GiB, liveMigratable: false, state: off}}
  - {at: 47.440342166s, set: {vm: vm1, care: protected}}
  - {at: 47.551051974s, power: {node: node1, on: false}}
  - {at: 47.959358176s, process: {node: node2, action: freeze}}
  - {at: 49.237777945s, power: {node: node1, on: true}}
  - {at: 50.267456034s, add: {vm: vm4, memory: 3GiB}}
  - {at: 52.868713999s, add: {vm: vm4, memory: 3GiB}}
  - {at: 60.935367005s, add: {vm: vm1, node: node1}}
  - {at: 61.35747471s, network: {node: node2, up: true}}
  - {at: 62.719513919s, add: {vm: vm4, memory: 3GiB}}
  - {at: 69.973663636s, power: {node: node3, on: true}}
  - {at: 70.844080903s, add: {vm: vm6, memory: 2GiB, liveMigratable: false, state: off}}
  - {at: 73.132203442s, add: {vm: vm1, node: node1}}
  - {at: 81.523826395s, process: {node: node2, action: thaw}}
  - {at: 82.600790543s, add: {vm: vm4, memory: 3GiB}}
  - {at: 84.722897637s, add: {vm: vm6, memory: 2GiB, liveMigratable: false, state: off}}
  - {at: 89.63658703s, add: {vm: vm1, node: node1}}
repairAt: 106s
