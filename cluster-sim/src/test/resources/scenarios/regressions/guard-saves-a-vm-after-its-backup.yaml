# A backup saves a VM and starts it again while its agent is away. The guard then saves it, and the next agent must restore it.
name: guard-saves-a-vm-after-its-backup
seed: 305309
nodes:
  - {name: node1}
  - {name: node2}
  - {name: node3}
  - {name: node4}
servers: 3
driftPpm: 400
registrations: true
atomicSwitchOver: true
secondNetwork: false
featureLevel: 6
settings: {failover.quarantineAfter: 0, failover.quarantineDuration: 1m}
vms:
  - {name: vm1, memory: 3GiB, owner: node4}
  - {name: vm2, memory: 1GiB, liveMigratable: false, owner: node4}
  - {name: vm3, liveMigratable: false, owner: node1}
  - {name: vm4, memory: 3GiB, owner: node2}
  - {name: vm5, memory: 3GiB, care: watched, owner: node3}
  - {name: vm6, memory: 3GiB, owner: node1, state: off}
  - {name: vm7, memory: 2GiB, care: moved, owner: node1}
  - {name: vm8, memory: 3GiB, owner: node4, state: off}
faultRates: {lag: 0.22529070367826498, lagBy: 1.00086674s, refusal: 0.1812690812484159}
timeline:
  - {at: 11.351480892s, process: {node: node3, action: freeze}}
  - {at: 12.401624794s, freezeBeforeCall: {node: node1, for: 2.509285337s}}
  - {at: 14.558119782s, remove: {vm: vm3}}
  - {at: 14.732350746s, add: {vm: vm3, liveMigratable: false}}
  - {at: 14.763235363s, process: {node: node3, action: thaw}}
  - {at: 15.206106999s, passThrough: {vm: vm3, attached: true}}
  - {at: 15.70692489s, process: {node: node4, action: stop}}
  - {at: 16.145586803s, set: {vm: vm8, care: watched}}
  - {at: 16.489618686s, passThrough: {vm: vm3, attached: false}}
  - {at: 17.96964478s, migrate: {vm: vm8, to: node3}}
  - {at: 18.489444641s, crash: {vm: vm3}}
  - {at: 19.825331075s, process: {node: node4, action: restart}}
  - {at: 20.969697293s, add: {vm: vm3, liveMigratable: false}}
  - {at: 21.104840445s, backup: {vm: vm1, for: 36.093956714s, saves: true}}
  - {at: 21.495101264s, sleep: {node: node2, asleep: true}}
  - {at: 24.088753828s, link: {from: node4, to: node2, up: false}}
  - {at: 24.491314191s, link: {from: node4, to: node2, up: true}}
  - {at: 25.796653943s, migrate: {vm: vm1, to: node1, type: quick}}
  - {at: 26.201689575s, sleep: {node: node2, asleep: false}}
  - {at: 28.652463347s, add: {vm: vm3, liveMigratable: false}}
  - {at: 28.748006364s, remove: {vm: vm6}}
  - {at: 29.340138251s, hangNextCall: {node: node4, for: 1.220643708s}}
  - {at: 30.521759257s, add: {vm: vm6, memory: 3GiB}}
  - {at: 30.689656033s, byHand: {vm: vm6, action: start}}
  - {at: 31.353531378s, coordinationLink: {node: node1, up: false}}
  - {at: 31.919899773s, partition: {groups: [[node2], [node1, node3, node4]]}}
  - {at: 37.618337924s, heal: {}}
  - {at: 40.721297553s, link: {from: node4, to: node1, up: false}}
  - {at: 41.523514573s, secondNetwork: {node: node1, up: false}}
  - {at: 42.838694943s, byHand: {vm: vm2, action: save}}
  - {at: 42.893551244s, power: {node: node1, on: false}}
  - {at: 43.033065068s, disarm: {reason: a test}}
  - {at: 43.71591348s, power: {node: node2, on: false}}
  - {at: 43.88076884s, power: {node: node3, on: false}}
  - {at: 45.167603375s, link: {from: node4, to: node1, up: true}}
  - {at: 45.916423355s, secondNetwork: {node: node1, up: true}}
  - {at: 46.144307801s, coordinationLink: {node: node2, up: false}, network: {node: node2, up: false}}
  - {at: 46.391023301s, leaderChange: {}}
  - {at: 48.061215607s, add: {vm: vm6, memory: 3GiB}}
  - {at: 48.189640584s, secondNetwork: {node: node3, up: false}}
  - {at: 48.635931065s, network: {node: node3, up: false}}
  - {at: 48.68858951s, byHand: {vm: vm2, action: start}}
  - {at: 50.599125447s, process: {node: node1, action: restart}}
  - {at: 50.599125447s, process: {node: node3, action: restart}}
  - {at: 50.599125447s, process: {node: node4, action: restart}}
  - {at: 50.652217929s, network: {node: node2, up: true}}
  - {at: 51.214085776s, forceQuorum: {}}
  - {at: 52.21329016s, network: {node: node3, up: true}}
  - {at: 53.283046627s, disarm: {reason: a test}}
  - {at: 53.801868964s, hangNextCall: {node: node3, for: 2.815927672s}}
  - {at: 54.194790621s, arm: {}}
  - {at: 54.990023926s, coordinationLink: {node: node1, up: false}}
  - {at: 55.294709514s, network: {node: node1, up: false}}
  - {at: 56.890901416s, ambush: {when: voters, then: [{at: 0.01827569s, process: {node: node2, action: kill}}, {at: 36.881785145s, process: {node: node2, action: restart}}, {at: 0.00387597s, expireSession: {node: node3}}, {at: 0.791475391s, hangNextCall: {node: node3, for: 2.568479747s}}]}}
  - {at: 57.450756464s, power: {node: node1, on: true}}
  - {at: 59.227120154s, remove: {vm: vm6}}
  - {at: 61.045334941s, add: {vm: vm6, memory: 3GiB}}
  - {at: 62.610482068s, coordinationLink: {node: node1, up: true}}
  - {at: 64.250706591s, oneWay: {node: node4, outgoing: false, up: false}}
  - {at: 64.490960265s, coordinationLink: {node: node2, up: false}, network: {node: node2, up: false}}
  - {at: 66.147815183s, coordinationLink: {node: node2, up: true}}
  - {at: 67.608684732s, secondNetwork: {node: node2, up: false}}
  - {at: 68.339972509s, secondNetwork: {node: node2, up: true}}
  - {at: 69.442742317s, network: {node: node2, up: false}}
  - {at: 73.126885652s, add: {vm: vm6, memory: 3GiB}}
  - {at: 75.573346635s, add: {vm: vm6, memory: 3GiB}}
  - {at: 76.786121776s, process: {node: node4, action: restart}}
  - {at: 78.462832865s, network: {node: node2, up: true}}
  - {at: 81.732652651s, arm: {}}
  - {at: 81.959578418s, network: {node: node1, up: true}}
  - {at: 84.13449112s, secondNetwork: {node: node3, up: true}}
  - {at: 90.381685214s, oneWay: {node: node4, outgoing: false, up: true}}
  - {at: 90.491500426s, power: {node: node3, on: true}}
  - {at: 93.237751512s, coordinationLink: {node: node1, up: true}}
  - {at: 95.88485767s, power: {node: node2, on: true}}
  - {at: 96.504427518s, coordinationLink: {node: node2, up: true}}
  - {at: 97.413814562s, power: {node: node4, on: true}}
  - {at: 98.780801696s, network: {node: node2, up: true}}
  - {at: 101.916326534s, add: {vm: vm6, memory: 3GiB}}
repairAt: 111s
