# A host boots and joins while the order to switch it off is on its way. No VM is safe that counts on that host.
name: a host joins before its device switches it off
seed: 656241773
nodes:
  - {name: node1, fencing: device}
  - {name: node2}
  - {name: node3, fencing: device}
servers: 3
driftPpm: 400
registrations: false
atomicSwitchOver: false
secondNetwork: false
settings: {lease.duration: 12s250ms, failover.startsPerNode: 1, failover.quarantineDuration: 1m}
vms:
  - {name: vm1, maxRestarts: 15, maxRelocates: 15, owner: node3}
  - {name: vm2, maxRestarts: 15, maxRelocates: 15, owner: node1, state: off}
  - {name: vm3, memory: 2GiB, maxRestarts: 15, maxRelocates: 15, owner: node2}
  - {name: vm4, memory: 2GiB, maxRestarts: 15, maxRelocates: 15, owner: node1}
  - {name: vm5, memory: 1GiB, maxRestarts: 15, maxRelocates: 15, owner: node1}
  - {name: vm6, memory: 1GiB, maxRestarts: 15, maxRelocates: 15, owner: node3}
  - {name: vm7, memory: 1GiB, maxRestarts: 15, maxRelocates: 15, owner: node1, state: off}
  - {name: vm8, memory: 2GiB, maxRestarts: 15, maxRelocates: 15, owner: node3}
faultRates: {loss: 0.1307467120385036, doubling: 0.08884708854879408, delay: 0.17429729455773169, delayBy: 2.127782616s, callFailure: 0.1877661963141762, callHang: 0.05883633654268486, hangFor: 17.568240756s}
faults:
  - {vm: vm1, migrateFails: 2, onlyOn: [node3]}
  - {vm: vm2, migrateFails: 1}
  - {vm: vm4, startFails: 4, onlyOn: [node1]}
  - {vm: vm6, stopFails: 4}
  - {vm: vm8, startFails: 2, onlyOn: [node3]}
timeline:
  - {at: 6.960556115s, migrate: {vm: vm7, to: node3, type: quick}}
  - {at: 9.323654818s, coordinationLink: {node: node1, up: false}, network: {node: node1, up: false}}
  - {at: 9.7700712s, storage: {node: node3, up: false}}
  - {at: 12.287918798s, process: {node: node3, action: kill}, wipeDisk: {node: node3}}
  - {at: 13.279418365s, network: {node: node1, up: true}}
  - {at: 13.380724674s, storage: {node: node3, up: true}}
  - {at: 14.131442295s, slowToStop: {node: node1, pause: 0.430237818s, turnOff: 1.876771056s}}
  - {at: 20.278301374s, process: {node: node2, action: restart}}
  - {at: 20.278301374s, process: {node: node3, action: restart}}
  - {at: 21.488017357s, storage: {node: node3, up: false}}
  - {at: 22.095709893s, network: {node: node2, up: false}}
  - {at: 23.391977052s, network: {node: node2, up: true}}
  - {at: 25.866404361s, remove: {vm: vm2}}
  - {at: 30.695542387s, coordinationLink: {node: node1, up: true}}
  - {at: 31.23165203s, add: {vm: vm2, maxRestarts: 15, maxRelocates: 15, state: off}}
  - {at: 31.705301873s, config: {lease.duration: 18s}}
  - {at: 32.144105287s, slowDisk: {node: node2, by: 7.216501718s}}
  - {at: 32.144105287s, slowDisk: {node: node3, by: 7.216501718s}}
  - {at: 36.650491129s, storage: {node: node3, up: true}}
  - {at: 39.284354576s, process: {node: node3, action: restart}}
  - {at: 43.895412231s, migrate: {vm: vm7, type: restart}}
  - {at: 46.370571116s, ambush: {when: paused, then: [{at: 0s, coordinationLink: {node: node3, up: false}}, {at: 0.299041693s, power: {node: node1, on: false}}, {at: 24.935198824s, coordinationLink: {node: node3, up: true}}, {at: 26.272399904s, power: {node: node1, on: true}}]}}
  - {at: 46.371571116s, migrate: {vm: vm2, to: node3}}
  - {at: 55.037102551s, power: {node: node2, on: false}}
  - {at: 56.952529416s, add: {vm: vm2, maxRestarts: 15, maxRelocates: 15, state: off}}
  - {at: 59.443174848s, coordinationLink: {node: node1, up: false}, network: {node: node1, up: false}}
  - {at: 59.506396505s, power: {node: node3, on: false}}
  - {at: 60.806864583s, power: {node: node2, on: true}}
  - {at: 61.040889312s, slowDisk: {node: node2}}
  - {at: 61.040889312s, slowDisk: {node: node3}}
  - {at: 62.641580907s, power: {node: node3, on: true}}
  - {at: 65.337704469s, process: {node: node1, action: restart}}
  - {at: 65.337704469s, process: {node: node2, action: restart}}
  - {at: 65.337704469s, process: {node: node3, action: restart}}
  - {at: 65.93583375s, config: {lease.duration: 3s500ms}}
  - {at: 66.123496277s, network: {node: node1, up: true}}
  - {at: 66.258693156s, process: {node: node2, action: restart}}
  - {at: 67.820454881s, vote: {node: node1, voter: false}}
  - {at: 69.836551284s, remove: {vm: vm4}}
  - {at: 71.776126309s, migrate: {vm: vm1, to: node2}}
  - {at: 72.104141944s, vote: {node: node1, voter: true}}
  - {at: 72.346173152s, add: {vm: vm4, memory: 2GiB, maxRestarts: 15, maxRelocates: 15, state: off}}
  - {at: 73.012486908s, coordinationLink: {node: node3, up: false}}
  - {at: 76.432550354s, coordinationLink: {node: node1, up: true}}
  - {at: 77.67184501s, coordinationLink: {node: node3, up: true}}
  - {at: 80.897695939s, add: {vm: vm2, maxRestarts: 15, maxRelocates: 15, state: off}}
  - {at: 93.832417723s, add: {vm: vm4, memory: 2GiB, maxRestarts: 15, maxRelocates: 15, state: off}}
repairAt: 100s
