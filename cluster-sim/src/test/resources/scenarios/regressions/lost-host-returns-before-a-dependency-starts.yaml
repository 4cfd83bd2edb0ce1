# vm1 waits for its disks until node2 has been powered on again, so vm2 starts on the host that it lost.
name: lost-host-returns-before-a-dependency-starts
seed: 8930080
nodes:
  - {name: node1, memory: 7GiB, fencing: device}
  - {name: node2, memory: 7GiB, fencing: device}
  - {name: node3, memory: 7GiB, fencing: device}
servers: 3
driftPpm: 400
registrations: true
atomicSwitchOver: true
secondNetwork: true
settings: {lease.duration: 3500ms, failover.quarantineAfter: 0, failover.quarantineDuration: 1m, placement.preempt: true}
vms:
  - {name: vm1, memory: 3GiB, priority: high, readyAfter: 3s, owner: node1}
  - {name: vm2, memory: 3GiB, startAfter: vm1, readyAfter: 3s, owner: node2}
  - {name: vm3, priority: high, readyAfter: 2s, owner: node3}
  - {name: vm4, memory: 2GiB, priority: high, readyAfter: 2s, owner: node1}
  - {name: vm5, memory: 1GiB, priority: high, owner: node2, state: off}
timeline:
  - {at: 1s, updateTimes: {update: 78s, reboot: 114s}}
  - {at: 1s, fileServer: {keeps: 78s}}
  - {at: 10s, startMaintenance: {limit: 600s}}
  - {at: 10s, ambush: {when: rebooting, then: [{at: 102.88191513s, process: {node: node3, action: restart}}]}}
  - {at: 90.419158287s, ambush: {when: migrating, then: [{at: 1.306429283s, stopCluster: {}}]}}
  - {at: 143.584673314s, drain: {node: node2}}
  - {at: 183.777461401s, resume: {node: node2, failback: none}}
  - {at: 459.351409468s, drain: {node: node2}}
  - {at: 480.764834132s, resume: {node: node2}}
repairAt: 735s
