# A call to save vm5 hangs, its move is cancelled, and the agent restarts. The save that comes late is nobody's wish.
name: late save outlives its agent
seed: 730262
nodes:
  - {name: node1}
  - {name: node2, fencing: device}
  - {name: node3, fencing: device}
servers: 3
driftPpm: 400
registrations: true
atomicSwitchOver: true
secondNetwork: false
featureLevel: 6
settings: {failover.startsPerNode: 1, failover.quarantineDuration: 1m}
vms:
  - {name: vm1, memory: 1GiB, owner: node3}
  - {name: vm2, memory: 3GiB, owner: node1}
  - {name: vm3, memory: 3GiB, care: watched, owner: node3, state: off}
  - {name: vm4, memory: 3GiB, owner: node3}
  - {name: vm5, memory: 1GiB, care: moved, owner: node3}
  - {name: vm6, memory: 3GiB, owner: node1, state: off}
faultRates: {callFailure: 0.17653080803652588, callHang: 0.0396724335084909, hangFor: 11.122212775s}
faults:
  - {vm: vm1, migrateFails: 1, onlyOn: [node1]}
  - {vm: vm6, migrateFails: 3}
timeline:
  - {at: 1s, fileServer: {keeps: 24s}}
  - {at: 9.409910214s, hangNextCall: {node: node2, for: 0.628660694s}}
  - {at: 9.824354018s, stop: {vm: vm5}}
  - {at: 10.264227204s, set: {vm: vm5, care: protected}}
  - {at: 10.4926512s, freezeBeforeCheck: {node: node2, for: 28.223903481s}}
  - {at: 14.008093664s, passThrough: {vm: vm6, attached: true}}
  - {at: 14.270224348s, passThrough: {vm: vm5, attached: true}}
  - {at: 14.755421185s, start: {vm: vm5}}
  - {at: 15.020471934s, coordinationLink: {node: node2, up: false}}
  - {at: 15.173794831s, hangNextCall: {node: node2, for: 11.371627243s}}
  - {at: 15.773143031s, set: {vm: vm2, care: watched}}
  - {at: 16.708935914s, passThrough: {vm: vm6, attached: false}}
  - {at: 17.007243813s, migrate: {vm: vm5, to: node2, type: quick}}
  - {at: 17.120381579s, drain: {node: node2}}
  - {at: 17.322386205s, hangNextCall: {node: node3, for: 26.706698354s}}
  - {at: 18.080939432s, moveByHand: {vm: vm1, to: node1}}
  - {at: 18.44696924s, cancel: {vm: vm5}}
  - {at: 18.718720405s, leaderChange: {}}
  - {at: 19.213108919s, resume: {node: node2, failback: immediate}}
  - {at: 19.288110043s, passThrough: {vm: vm5, attached: false}}
  - {at: 20.023490724s, migrate: {vm: vm1, to: node2, type: restart}}
  - {at: 20.064200071s, coordinationLink: {node: node2, up: true}}
  - {at: 21.783612147s, set: {vm: vm5, care: protected}}
  - {at: 23.15273126s, coordinationLink: {node: node1, up: false}}
  - {at: 23.272943049s, coordination: {up: false}}
  - {at: 23.725638218s, loseGuard: {node: node2}}
  - {at: 23.981798799s, coordination: {up: false}}
  - {at: 25.530107841s, ambush: {when: fenced, then: [{at: 0.010208283s, link: {from: node3, to: node1, up: false}}, {at: 0.941611428s, link: {from: node3, to: node1, up: true}}, {at: 0.006121888s, process: {node: node3, action: freeze}}, {at: 2.730704557s, process: {node: node3, action: thaw}}, {at: 0.000140023s, process: {node: node3, action: restart}}]}}
  - {at: 26.100667568s, coordinationLink: {node: node1, up: false}}
  - {at: 26.2027432s, crash: {vm: vm2}}
  - {at: 26.242394151s, coordination: {up: true}}
  - {at: 26.700632045s, coordinationLink: {node: node1, up: true}}
  - {at: 27.36009277s, byHand: {vm: vm1, action: save}}
  - {at: 27.910826712s, byHand: {vm: vm1, action: start}}
  - {at: 27.927727385s, coordination: {up: true}}
  - {at: 28.252595002s, drain: {node: node2, force: true}}
  - {at: 30.158925412s, leaderChange: {}}
  - {at: 31.800262812s, renewals: {node: node2, up: false}}
  - {at: 33.804377947s, moveByHand: {vm: vm6, to: node1}}
  - {at: 38.999302271s, process: {node: node3, action: restart}}
  - {at: 42.091779778s, partition: {groups: [[node1, node2], [node3]]}}
  - {at: 43.085645536s, heal: {}}
  - {at: 43.334795706s, loseGuard: {node: node1}}
  - {at: 44.187410063s, moveByHand: {vm: vm1, to: node1}}
  - {at: 45.992530851s, partition: {groups: [[node1, node2], [node3]]}}
  - {at: 46.707415594s, heal: {}}
  - {at: 48.598691677s, resume: {node: node2}}
  - {at: 48.956486571s, secondNetwork: {node: node2, up: false}}
  - {at: 49.417131069s, secondNetwork: {node: node2, up: true}}
  - {at: 49.487278715s, process: {node: node2, action: kill}, wipeDisk: {node: node2}}
  - {at: 52.672285008s, secondNetwork: {node: node1, up: false}}
  - {at: 53.043888905s, network: {node: node1, up: false}}
  - {at: 53.100560717s, process: {node: node2, action: restart}}
  - {at: 53.78135429s, process: {node: node1, action: freeze}}
  - {at: 54.826504165s, resizeByHand: {vm: vm3, memory: 1GiB}}
  - {at: 55.691623015s, secondNetwork: {node: node1, up: true}}
  - {at: 57.482643389s, process: {node: node1, action: thaw}}
  - {at: 58.352903837s, network: {node: node1, up: true}}
  - {at: 62.430994947s, coordinationLink: {node: node1, up: true}}
  - {at: 70.13290224s, renewals: {node: node2, up: true}}
repairAt: 78s
