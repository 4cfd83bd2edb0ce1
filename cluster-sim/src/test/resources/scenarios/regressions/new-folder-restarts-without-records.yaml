# An agent with a new folder resumes the lease of its host, and is restarted while ZooKeeper is away.
name: new folder restarts without records
seed: 751995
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
secondNetwork: false
replaceServersAfter: 18s
featureLevel: 6
settings: {lease.duration: 12s250ms, failover.quarantineAfter: 0, failover.quarantineDuration: 1m, health.emptyOnFault: true}
vms:
  - {name: vm1, memory: 2GiB, owner: node6}
  - {name: vm2, memory: 1GiB, owner: node7}
faultRates: {callFailure: 0.061090901978228085, callHang: 0.03690655059867376, hangFor: 29.598719296s, lag: 0.1711630530561541, lagBy: 3.14426125s, refusal: 0.02145918390085737}
faults:
  - {vm: vm1, startFails: 4, onlyOn: [node4]}
  - {vm: vm2, migrateFails: 2}
timeline:
  - {at: 7.123884196s, process: {node: node5, action: restart}}
  - {at: 9.996579156s, fence: {node: node1}}
  - {at: 12.999295545s, power: {node: node8, on: false}}
  - {at: 17.635306816s, evacuate: {node: node7}}
  - {at: 20.282385461s, reboot: {node: node2}}
  - {at: 21.432260134s, coordinationLink: {node: node2, up: false}, network: {node: node2, up: false}}
  - {at: 22.324451744s, coordinationLink: {node: node9, up: false}, network: {node: node9, up: false}}
  - {at: 22.647039026s, fence: {node: node2}}
  - {at: 24.054815551s, process: {node: node6, action: kill}, wipeDisk: {node: node6}}
  - {at: 27.246935135s, server: {number: 3, up: false}}
  - {at: 27.317832414s, network: {node: node2, up: true}}
  - {at: 29.021403395s, process: {node: node2, action: restart}}
  - {at: 29.021403395s, process: {node: node6, action: restart}}
  - {at: 29.021403395s, process: {node: node8, action: restart}}
  - {at: 29.021403395s, process: {node: node9, action: restart}}
  - {at: 29.66805934s, process: {node: node6, action: restart}}
  - {at: 31.329575266s, power: {node: node1, on: false}}
  - {at: 32.435119777s, reboot: {node: node3}}
  - {at: 34.29093586s, coordination: {up: false}}
  - {at: 34.407404974s, network: {node: node9, up: true}}
  - {at: 39.769443726s, certificate: {node: node9, valid: false}}
  - {at: 41.181828343s, coordinationLink: {node: node1, up: false}, network: {node: node1, up: false}}
  - {at: 41.316816426s, slowDisk: {node: node3, by: 5.436154467s}}
  - {at: 41.316816426s, slowDisk: {node: node4, by: 5.436154467s}}
  - {at: 41.316816426s, slowDisk: {node: node5, by: 5.436154467s}}
  - {at: 41.316816426s, slowDisk: {node: node6, by: 5.436154467s}}
  - {at: 41.316816426s, slowDisk: {node: node7, by: 5.436154467s}}
  - {at: 41.316816426s, slowDisk: {node: node9, by: 5.436154467s}}
  - {at: 41.420284553s, coordinationLink: {node: node9, up: true}}
  - {at: 42.069168065s, process: {node: node2, action: restart}}
  - {at: 42.069168065s, process: {node: node4, action: restart}}
  - {at: 42.069168065s, process: {node: node5, action: restart}}
  - {at: 42.069168065s, process: {node: node6, action: restart}}
  - {at: 42.069168065s, process: {node: node8, action: restart}}
  - {at: 42.069168065s, process: {node: node9, action: restart}}
  - {at: 42.328238841s, certificate: {node: node9, valid: true}}
  - {at: 42.550592062s, power: {node: node8, on: true}}
  - {at: 42.561919369s, power: {node: node3, on: false}}
  - {at: 44.129454539s, coordinationLink: {node: node2, up: true}}
  - {at: 47.141104012s, power: {node: node3, on: true}}
  - {at: 48.737854879s, evacuate: {node: node3}}
  - {at: 49.395658218s, network: {node: node1, up: true}}
  - {at: 54.158778136s, process: {node: node2, action: restart}}
  - {at: 54.158778136s, process: {node: node3, action: restart}}
  - {at: 54.158778136s, process: {node: node4, action: restart}}
  - {at: 54.158778136s, process: {node: node5, action: restart}}
  - {at: 54.158778136s, process: {node: node7, action: restart}}
  - {at: 54.158778136s, process: {node: node8, action: restart}}
  - {at: 54.158778136s, process: {node: node9, action: restart}}
  - {at: 55.580215893s, coordinationLink: {node: node1, up: true}}
  - {at: 56.470049006s, coordination: {up: true}}
  - {at: 56.532512749s, process: {node: node9, action: stop}}
  - {at: 58.115650788s, power: {node: node4, on: false}}
  - {at: 58.887642297s, server: {number: 3, up: true}}
  - {at: 59.350287504s, power: {node: node2, on: false}}
  - {at: 59.866446157s, partition: {groups: [[node6, node7, node8, node9], [node1, node2, node3, node4, node5]]}}
  - {at: 61.309252026s, confirmDead: {node: node2}}
  - {at: 63.107964607s, oneWay: {node: node6, outgoing: false, up: false}}
  - {at: 63.189960171s, slowDisk: {node: node3}}
  - {at: 63.189960171s, slowDisk: {node: node4}}
  - {at: 63.189960171s, slowDisk: {node: node5}}
  - {at: 63.189960171s, slowDisk: {node: node6}}
  - {at: 63.189960171s, slowDisk: {node: node7}}
  - {at: 63.189960171s, slowDisk: {node: node9}}
  - {at: 63.581937673s, drain: {node: node7}}
  - {at: 63.940993982s, heal: {}}
  - {at: 65.657585848s, oneWay: {node: node6, outgoing: false, up: true}}
  - {at: 65.792074329s, power: {node: node1, on: true}}
  - {at: 68.837642589s, ambush: {when: epoch, then: [{at: 1.394275041s, leaderChange: {}}, {at: 1.437661501s, oneWay: {node: node6, outgoing: true, up: false}}, {at: 3.843821601s, oneWay: {node: node6, outgoing: true, up: true}}, {at: 0.01177866s, oneWay: {node: node8, outgoing: true, up: false}}, {at: 4.218352443s, oneWay: {node: node8, outgoing: true, up: true}}]}}
  - {at: 69.525672526s, disarm: {reason: a test}}
  - {at: 71.440336795s, arm: {}}
  - {at: 71.790288622s, migrate: {vm: vm2}}
  - {at: 86.830444934s, process: {node: node9, action: restart}}
  - {at: 87.182641163s, resume: {node: node7}}
  - {at: 92.172850711s, power: {node: node4, on: true}}
repairAt: 94s
