name: an operator uses every command
nodes: {count: 5}
racks:
  - {name: a, nodes: [node1, node2]}
vms:
  - {name: dc, owner: node1, readyAfter: 5s}
  - {name: app, owner: node1, startAfter: [dc]}
timeline:
  - {at: 20s, stopCluster: {}}
  - {at: 22s, cancelOperation: {id: 1-1}}
  - {at: 30s, commitUpgrade: {}}
  - {at: 35s, config: {migrationsPerNode: 1, failover.suspectAfter: 2500ms}}
  - {at: 40s, setRack: {name: b, nodes: [node3], link: 10Gbit}}
  - {at: 45s, addRule: {name: apart, type: separate, vms: [dc, app], scope: rack}}
  - {at: 90s, removeRule: {name: apart}}
  - {at: 95s, removeRack: {name: b}}
  - {at: 100s, add: {vm: web, memory: 1GiB, node: node2, priority: low}}
  - {at: 110s, set: {vm: web, startAfter: [app], preferredOwners: [node2]}}
  - {at: 120s, migrate: {vm: web, to: node4, withStorage: /vms}}
  - {at: 120.5s, cancel: {vm: web}}
  - {at: 140s, stop: {vm: web, off: true}}
  - {at: 150s, start: {vm: web}}
  - {at: 160s, balance: {}}
  - {at: 170s, restartVm: {vm: web}}
  - {at: 180s, evacuate: {node: node2}}
  - {at: 210s, drain: {node: node1}}
  - {at: 240s, resume: {node: node1, failback: none}}
  - {at: 250s, disarm: {for: 1h}}
  - {at: 255s, arm: {}}
  - {at: 260s, vote: {node: node4, voter: false}}
  - {at: 280s, vote: {node: node4, voter: true}}
  - {at: 300s, fence: {node: node5}, power: {node: node5, on: false}}
  - {at: 301s, confirmDead: {node: node5, force: true}}
  - {at: 320s, clearQuarantine: {node: node5}, clearFaults: {node: node5}, dismissMissedUpdate: {node: node5}, forceQuorum: {}}
  - {at: 330s, removeNode: {node: node5, force: true}}
  - {at: 335s, keep: {vm: web, node: node2}}
  - {at: 337s, replicaTest: {vms: [web]}, replicaFailover: {node: node2}}
  - {at: 340s, remove: {vm: web}}
until: 400s
expect:
  vms: {dc: {state: running}, app: {state: running}}
  separate: [[dc, app]]
