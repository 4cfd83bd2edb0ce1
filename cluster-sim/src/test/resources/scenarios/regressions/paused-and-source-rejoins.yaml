# The source rejoins just after it has taken a paused guest back. It must still resume it.
name: paused-and-source-rejoins
seed: 9910002129
nodes:
  - {name: node1}
  - {name: node2}
  - {name: node3}
  - {name: node4}
  - {name: node5}
  - {name: node6}
  - {name: node7}
  - {name: node8}
servers: 5
driftPpm: 400
registrations: true
replaceServersAfter: 10s
featureLevel: 5
settings: {failover.quarantineAfter: 0, failover.quarantineDuration: 1m}
vms:
  - {name: vm1, memory: 2GiB, maxRestarts: 15, maxRelocates: 15, owner: node2}
  - {name: vm2, memory: 3GiB, maxRestarts: 15, maxRelocates: 15, owner: node5}
  - {name: vm3, memory: 4GiB, maxRestarts: 15, maxRelocates: 15, owner: node4}
  - {name: vm4, memory: 2GiB, maxRestarts: 15, maxRelocates: 15, owner: node5}
  - {name: vm7, memory: 3GiB, maxRestarts: 15, maxRelocates: 15, owner: node7}
  - {name: vm8, memory: 1GiB, maxRestarts: 15, maxRelocates: 15, owner: node6}
  - {name: vm9, memory: 4GiB, maxRestarts: 15, maxRelocates: 15, owner: node7}
  - {name: vm10, memory: 4GiB, maxRestarts: 15, maxRelocates: 15, owner: node7}
  - {name: vm11, memory: 1GiB, maxRestarts: 15, maxRelocates: 15, owner: node4}
  - {name: vm12, memory: 1GiB, maxRestarts: 15, maxRelocates: 15, owner: node8}
  - {name: vm13, memory: 1GiB, maxRestarts: 15, maxRelocates: 15, owner: node7}
faultRates: {loss: 0.16557786787111803, doubling: 0.08227166628464488, delay: 0.059811110354454015, delayBy: 3.013621164s, lag: 0.24746385012696698, lagBy: 2.414616069s, refusal: 0.07108250282433225}
timeline:
  - {at: 15.338144314s, process: {node: node3, action: restart}}
  - {at: 15.338144314s, process: {node: node5, action: restart}}
  - {at: 15.338144314s, process: {node: node6, action: restart}}
  - {at: 15.338144314s, process: {node: node7, action: restart}}
  - {at: 15.338144314s, process: {node: node8, action: restart}}
  - {at: 22.533882459s, listGuests: {node: node7, extent: some}}
  - {at: 25.297753429s, device: {node: node2, mood: vague}, network: {node: node2, up: false}}
  - {at: 31.407710914s, listGuests: {node: node7, extent: all}}
  - {at: 44.977366754s, device: {node: node2, mood: well}, network: {node: node2, up: true}}
  - {at: 68.466606712s, ambush: {when: executes, then: [{at: 0.99953235s, hangNextCall: {node: node4, for: 33.383084241s}}, {at: 1.342840611s, network: {node: node2, up: false}}, {at: 7.536204702s, network: {node: node2, up: true}}, {at: 0.691259238s, process: {node: node6, action: freeze}}, {at: 7.760077721s, process: {node: node6, action: thaw}}]}}
  - {at: 75.248116814s, migrate: {vm: vm3, to: node3, type: quick}}
  - {at: 81.506052305s, slowDisk: {node: node2, by: 1.605623559s}}
  - {at: 81.506052305s, slowDisk: {node: node3, by: 1.605623559s}}
  - {at: 81.506052305s, slowDisk: {node: node4, by: 1.605623559s}}
  - {at: 81.506052305s, slowDisk: {node: node5, by: 1.605623559s}}
  - {at: 81.506052305s, slowDisk: {node: node8, by: 1.605623559s}}
  - {at: 86.398703875s, oneWay: {node: node8, outgoing: false, up: false}}
  - {at: 91.048383096s, ambush: {when: fencing, then: [{at: 0.164198074s, power: {node: node6, on: false}}, {at: 11.951532985s, power: {node: node6, on: true}}]}}
  - {at: 99.93912419s, ambush: {when: paused, then: [{at: 0.019569599s, network: {node: node4, up: false}}, {at: 3.212541421s, network: {node: node4, up: true}}, {at: 0.806214538s, coordinationLink: {node: node6, up: false}}, {at: 2.337460491s, coordinationLink: {node: node6, up: true}}]}}
  - {at: 102.83716583s, storage: {node: node4, up: false}}
  - {at: 118.787403039s, oneWay: {node: node8, outgoing: false, up: true}}
repairAt: 242s
