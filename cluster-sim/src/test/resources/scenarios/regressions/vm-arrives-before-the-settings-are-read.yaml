# Somebody moves vm1 to node6 while its agent starts. The agent has vm1's record before the settings, and must not turn it off.
name: vm arrives before the settings are read
seed: 670079
nodes:
  - {name: node1, fencing: device}
  - {name: node2, fencing: device}
  - {name: node3, fencing: device}
  - {name: node4, fencing: device}
  - {name: node5, fencing: device}
  - {name: node6, fencing: device}
servers: 5
driftPpm: 400
registrations: true
atomicSwitchOver: true
secondNetwork: false
featureLevel: 6
settings: {failover.quarantineAfter: 0, failover.quarantineDuration: 1m}
vms:
  - {name: vm1, owner: node2}
  - {name: vm2, owner: node5}
  - {name: vm3, memory: 1GiB, liveMigratable: false, care: watched, owner: node3}
  - {name: vm4, memory: 3GiB, owner: node4}
  - {name: vm5, care: moved, owner: node6}
  - {name: vm6, memory: 1GiB, owner: node4}
  - {name: vm7, memory: 1GiB, care: moved, owner: node3}
  - {name: vm8, memory: 3GiB, owner: node2}
  - {name: vm9, owner: node3}
  - {name: vm10, memory: 2GiB, care: watched, owner: node5}
  - {name: vm11, owner: node5}
  - {name: vm12, care: watched, owner: node3}
faultRates: {loss: 0.23195848673487102, doubling: 0.0005817461221328202, delay: 0.005776097669671909, delayBy: 3.09226295s, callFailure: 0.09553455293167429, callHang: 0.055555468494584793, hangFor: 17.79187997s, lag: 0.4232409581183458, lagBy: 0.684394234s, refusal: 0.10445345512044585}
timeline:
  - {at: 7.589563383s, link: {from: node1, to: node2, up: false}}
  - {at: 15.184347638s, rename: {vm: vm8}}
  - {at: 17.855353109s, link: {from: node1, to: node2, up: true}}
  - {at: 19.147103131s, link: {from: node2, to: node1, up: false}}
  - {at: 21.126645121s, link: {from: node2, to: node3, up: false}}
  - {at: 27.453182794s, config: {lease.duration: 5s}}
  - {at: 30.752550078s, link: {from: node2, to: node3, up: true}}
  - {at: 37.71522807s, process: {node: node3, action: restart}}
  - {at: 38.337009207s, slowDisk: {node: node1, by: 0.4418168s}}
  - {at: 38.337009207s, slowDisk: {node: node2, by: 0.4418168s}}
  - {at: 38.337009207s, slowDisk: {node: node4, by: 0.4418168s}}
  - {at: 38.337009207s, slowDisk: {node: node5, by: 0.4418168s}}
  - {at: 38.337009207s, slowDisk: {node: node6, by: 0.4418168s}}
  - {at: 39.516764959s, crash: {vm: vm7}}
  - {at: 40.039034342s, link: {from: node2, to: node1, up: true}}
  - {at: 44.596117447s, config: {lease.duration: 3s500ms}}
  - {at: 46.344248231s, renewals: {node: node2, up: false}}
  - {at: 57.275930108s, leaderChange: {}}
  - {at: 58.353810772s, process: {node: node3, action: restart}}
  - {at: 58.91517997s, link: {from: node4, to: node1, up: false}}
  - {at: 61.564454577s, renewals: {node: node2, up: true}}
  - {at: 63.110768667s, slowDisk: {node: node1}}
  - {at: 63.110768667s, slowDisk: {node: node2}}
  - {at: 63.110768667s, slowDisk: {node: node4}}
  - {at: 63.110768667s, slowDisk: {node: node5}}
  - {at: 63.110768667s, slowDisk: {node: node6}}
  - {at: 64.61396038s, link: {from: node4, to: node1, up: true}}
  - {at: 68.936319559s, link: {from: node1, to: node5, up: false}}
  - {at: 74.423830461s, moveByHand: {vm: vm6, to: node1}}
  - {at: 79.009735776s, coordinationLink: {node: node2, up: false}}
  - {at: 79.188825203s, moveByHand: {vm: vm1, to: node6}}
  - {at: 83.20123772s, process: {node: node6, action: restart}}
  - {at: 85.655270993s, coordinationLink: {node: node2, up: true}}
  - {at: 87.59738815s, link: {from: node2, to: node6, up: false}}
  - {at: 92.919366893s, link: {from: node3, to: node4, up: false}}
  - {at: 95.597699714s, link: {from: node1, to: node5, up: true}}
  - {at: 97.869152282s, link: {from: node3, to: node4, up: true}}
  - {at: 100.716496003s, link: {from: node5, to: node6, up: false}}
  - {at: 100.784214661s, moveByHand: {vm: vm1, to: node5}}
  - {at: 104.189854285s, moveByHand: {vm: vm2, to: node4}}
  - {at: 106.596615553s, link: {from: node5, to: node6, up: true}}
  - {at: 106.742160507s, partition: {groups: [[node1, node4, node6], [node2, node3, node5]]}}
  - {at: 107.35320028s, coordinationLink: {node: node2, up: false}}
  - {at: 109.826444263s, namesake: {node: node2, on: node5}}
  - {at: 112.262252778s, heal: {}}
  - {at: 121.184037413s, crash: {vm: vm9}}
  - {at: 121.837440569s, link: {from: node2, to: node6, up: true}}
  - {at: 131.465448609s, moveByHand: {vm: vm2, to: node3}}
  - {at: 133.314776993s, dataFolder: {node: node4, state: failed}}
  - {at: 144.738565517s, ambush: {when: migrating, then: [{at: 1.487707495s, process: {node: node6, action: freeze}}, {at: 2.463355608s, process: {node: node6, action: thaw}}, {at: 0.018842845s, process: {node: node1, action: restart}}, {at: 0.018842845s, process: {node: node2, action: restart}}, {at: 0.018842845s, process: {node: node3, action: restart}}, {at: 0.018842845s, process: {node: node4, action: restart}}, {at: 0.009984109s, partition: {groups: [[node3, node4, node5, node6], [node1, node2]]}}, {at: 36.455844451s, heal: {}}]}}
  - {at: 146.493281308s, coordinationLink: {node: node2, up: true}}
  - {at: 160.991968151s, slowDisk: {node: node2, by: 4.5768923s}}
  - {at: 160.991968151s, slowDisk: {node: node5, by: 4.5768923s}}
  - {at: 162.191957385s, link: {from: node2, to: node1, up: false}}
  - {at: 163.246216452s, link: {from: node2, to: node1, up: true}}
  - {at: 170.071918144s, partition: {groups: [[node1, node2, node3, node4, node6], [node5]]}}
  - {at: 171.748931773s, server: {number: 1, up: false}}
  - {at: 174.592133924s, heal: {}}
  - {at: 177.632685949s, dataFolder: {node: node4, state: well}}
  - {at: 184.437054356s, slowDisk: {node: node2}}
  - {at: 184.437054356s, slowDisk: {node: node5}}
repairAt: 212s
