# A sign of life from node1 at 104 s ends the wait for its VMs, so no round may be left out then. And node3 is given up at
# 140 s, which must not lengthen the pause of vm5 that ended at 81 s.
name: a sign of life is news, and a host's later loss changes no earlier outage
seed: 9141618
nodes:
  - {name: node1, memory: 9GiB, fencing: device}
  - {name: node2, memory: 9GiB, fencing: device}
  - {name: node3, memory: 9GiB}
  - {name: node4, memory: 9GiB, fencing: device}
  - {name: node5, memory: 9GiB, fencing: device}
  - {name: node6, memory: 9GiB, fencing: device}
servers: 5
driftPpm: 400
registrations: false
atomicSwitchOver: false
secondNetwork: false
settings: {lease.duration: 3s500ms, failover.quarantineAfter: 0, failover.quarantineDuration: 1m, health.emptyOnFault: false, lease.pauseBefore: 1s}
vms:
  - {name: vm1, priority: high, readyAfter: 2s, owner: node1}
  - {name: vm2, priority: high, owner: node2}
  - {name: vm3, memory: 1GiB, priority: low, startAfter: vm2, readyAfter: 3s, owner: node3}
  - {name: vm4, priority: high, owner: node4}
  - {name: vm5, memory: 1GiB, owner: node5}
  - {name: vm6, memory: 2GiB, priority: high, readyAfter: 3s, owner: node6, state: off}
  - {name: vm7, memory: 3GiB, priority: low, startAfter: vm3, readyAfter: 1s, owner: node3}
  - {name: vm8, memory: 3GiB, priority: high, readyAfter: 1s, owner: node5}
  - {name: vm9, memory: 3GiB, startAfter: vm6, readyAfter: 2s, owner: node6}
  - {name: vm10, priority: low, readyAfter: 2s, owner: node1, state: off}
  - {name: vm11, readyAfter: 4s, owner: node2, state: off}
  - {name: vm12, memory: 2GiB, priority: high, liveMigratable: false, readyAfter: 4s, owner: node3}
  - {name: vm13, memory: 3GiB, priority: high, readyAfter: 1s, owner: node4}
timeline:
  - {at: 5.092409501s, network: {node: node4, up: false}}
  - {at: 5.412401789s, set: {vm: vm7, resetAfter: 29s}, hang: {vm: vm7}}
  - {at: 26.143467712s, network: {node: node3, up: false}}
  - {at: 26.685527164s, network: {node: node3, up: true}}
  - {at: 27.678857731s, network: {node: node5, up: false}}
  - {at: 29.833535403s, network: {node: node5, up: true}}
  - {at: 31.722898452s, set: {vm: vm2, resetAfter: 29s}, hang: {vm: vm2}}
  - {at: 46.235848473s, network: {node: node5, up: false}}
  - {at: 48.833518145s, network: {node: node4, up: true}}
  - {at: 55.035921788s, set: {vm: vm9, resetAfter: 17s}, hang: {vm: vm9}}
  - {at: 65.257540106s, network: {node: node3, up: false}}
  - {at: 68.307957947s, config: {health.restartAfter: 0s}}
  - {at: 68.307957947s, probe: {node: node4, level: critical}}
  - {at: 70.761879966s, network: {node: node3, up: true}}
  - {at: 71.309257902s, network: {node: node1, up: false}}
  - {at: 76.560921354s, network: {node: node2, up: false}}
  - {at: 76.916971501s, network: {node: node2, up: false}}
  - {at: 81.232189582s, network: {node: node2, up: true}}
  - {at: 87.51422258s, network: {node: node2, up: true}}
  - {at: 89.55594199s, network: {node: node6, up: false}}
  - {at: 90.351294954s, network: {node: node5, up: true}}
  - {at: 91.176459359s, probe: {node: node4, level: healthy}}
  - {at: 93.099292744s, config: {health.restartAfter: 0s}}
  - {at: 93.099292744s, probe: {node: node2, level: warning}}
  - {at: 95.341462902s, set: {vm: vm12, resetAfter: 2s}, hang: {vm: vm12}}
  - {at: 103.937775853s, network: {node: node1, up: true}}
  - {at: 109.178091464s, network: {node: node5, up: false}}
  - {at: 110.131787612s, network: {node: node5, up: true}}
  - {at: 111.332512178s, probe: {node: node2, level: healthy}}
  - {at: 115.467693992s, network: {node: node6, up: true}}
  - {at: 131.35703184s, config: {health.restartAfter: 10s}}
  - {at: 131.35703184s, probe: {node: node4, level: warning}}
  - {at: 136.085365647s, network: {node: node3, up: false}}
  - {at: 142.371644971s, set: {vm: vm2, resetAfter: 22s}, hang: {vm: vm2}}
  - {at: 150.254714028s, network: {node: node3, up: false}}
until: 161s
