# A second registration is no reason to move the definition of a VM that is only watched.
name: a watched VM is registered twice
seed: 11
nodes:
  - {name: node1, fencing: device}
  - {name: node2, fencing: device}
  - {name: node3, fencing: device}
  - {name: node4, fencing: device}
  - {name: node5, fencing: device}
  - {name: node6, fencing: device}
  - {name: node7, fencing: device}
  - {name: node8, fencing: device}
servers: 5
driftPpm: 400
registrations: true
atomicSwitchOver: true
secondNetwork: false
settings: {lease.duration: 12s250ms, failover.quarantineAfter: 0, failover.quarantineDuration: 1m}
vms:
  - {name: vm1, memory: 3GiB, maxRestarts: 15, maxRelocates: 15, care: moved, owner: node5, state: off}
  - {name: vm2, memory: 2GiB, maxRestarts: 15, maxRelocates: 15, care: watched, owner: node8, state: off}
  - {name: vm3, memory: 2GiB, liveMigratable: false, maxRestarts: 15, maxRelocates: 15, care: moved, owner: node5}
  - {name: vm4, maxRestarts: 15, maxRelocates: 15, care: moved, owner: node6}
  - {name: vm5, memory: 2GiB, maxRestarts: 15, maxRelocates: 15, care: watched, owner: node3}
  - {name: vm6, memory: 2GiB, maxRestarts: 15, maxRelocates: 15, owner: node6}
  - {name: vm7, maxRestarts: 15, maxRelocates: 15, owner: node2}
  - {name: vm8, memory: 3GiB, maxRestarts: 15, maxRelocates: 15, care: watched, owner: node1}
  - {name: vm9, memory: 1GiB, maxRestarts: 15, maxRelocates: 15, care: watched, owner: node7}
  - {name: vm10, maxRestarts: 15, maxRelocates: 15, owner: node3}
  - {name: vm11, memory: 3GiB, maxRestarts: 15, maxRelocates: 15, owner: node7}
  - {name: vm12, maxRestarts: 15, maxRelocates: 15, owner: node2, state: off}
  - {name: vm13, maxRestarts: 15, maxRelocates: 15, owner: node8}
  - {name: vm14, memory: 1GiB, maxRestarts: 15, maxRelocates: 15, owner: node3}
  - {name: vm15, memory: 2GiB, maxRestarts: 15, maxRelocates: 15, care: moved, owner: node8}
  - {name: vm16, memory: 1GiB, liveMigratable: false, maxRestarts: 15, maxRelocates: 15, owner: node2}
  - {name: vm17, memory: 2GiB, maxRestarts: 15, maxRelocates: 15, care: moved, owner: node2}
faultRates: {loss: 0.2492460628867395, doubling: 0.0036598889937986324, delay: 0.09369933569694187, delayBy: 1.798195685s, lag: 0.39295087234879617, lagBy: 3.342389655s, refusal: 0.06837016424876914}
timeline:
  - {at: 18.590774827s, process: {node: node2, action: freeze}}
  - {at: 19.564474669s, copy: {vm: vm6, node: node5, replica: true}}
  - {at: 19.712336015s, process: {node: node2, action: thaw}}
  - {at: 34.383483677s, moveByHand: {vm: vm13, to: node6}}
  - {at: 48.575148639s, process: {node: node8, action: kill}, wipeDisk: {node: node8}}
  - {at: 52.767616025s, config: {lease.duration: 5s}}
  - {at: 53.539710864s, copy: {vm: vm9, node: node3}}
  - {at: 54.113506777s, process: {node: node8, action: restart}}
  - {at: 55.901635583s, moveByHand: {vm: vm13, to: node1}}
until: 60s
