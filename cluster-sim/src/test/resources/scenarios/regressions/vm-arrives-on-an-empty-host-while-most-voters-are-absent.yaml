# Three of five voters are absent for 11 s. node5 is empty at first, so its watchdog process does not renew its lease.
name: vm-arrives-on-an-empty-host-while-most-voters-are-absent
seed: 8941084
nodes:
  - {name: node1, memory: 8GiB, fencing: device}
  - {name: node2, memory: 8GiB, fencing: device}
  - {name: node3, memory: 8GiB, fencing: device}
  - {name: node4, memory: 8GiB, fencing: device}
  - {name: node5, memory: 8GiB, fencing: device}
  - {name: node6, memory: 8GiB, fencing: device}
  - {name: node7, memory: 8GiB, fencing: device}
servers: 5
driftPpm: 400
registrations: true
atomicSwitchOver: true
secondNetwork: false
settings: {lease.duration: 12s250ms, placement.link: 1GiB}
vms:
  - {name: vm1, memory: 1GiB, readyAfter: 3s, owner: node1}
  - {name: vm2, readyAfter: 4s, owner: node2}
  - {name: vm3, liveMigratable: false, startAfter: vm2, readyAfter: 3s, owner: node3, state: off}
  - {name: vm4, memory: 1GiB, priority: low, readyAfter: 3s, owner: node4}
  - {name: vm5, memory: 2GiB, priority: low, readyAfter: 2s, owner: node5}
  - {name: vm6, memory: 3GiB, startAfter: vm5, readyAfter: 3s, owner: node6}
  - {name: vm7, memory: 2GiB, startAfter: vm4, readyAfter: 2s, owner: node7}
  - {name: vm8, memory: 1GiB, priority: low, owner: node1}
  - {name: vm9, priority: high, owner: node4}
  - {name: vm10, memory: 1GiB, liveMigratable: false, readyAfter: 4s, owner: node1}
  - {name: vm11, memory: 2GiB, priority: low, readyAfter: 1s, owner: node5}
  - {name: vm12, memory: 3GiB, readyAfter: 3s, owner: node7, state: off}
  - {name: vm13, memory: 1GiB, priority: high, readyAfter: 1s, owner: node1}
  - {name: vm14, memory: 2GiB, readyAfter: 3s, owner: node6}
  - {name: vm15, owner: node1}
faultRates: {callFailure: 0.07755420166848884, callHang: 0.08489049656596848, hangFor: 11.968336427s}
faults:
  - {vm: vm2, stopFails: 4, onlyOn: [node2]}
  - {vm: vm6, stopFails: 4}
  - {vm: vm7, migrateFails: 1}
timeline:
  - {at: 5.237068719s, process: {node: node4, action: freeze}}
  - {at: 6.120371502s, drain: {node: node5, force: true}}
  - {at: 11.019210782s, process: {node: node4, action: thaw}}
  - {at: 18.690144146s, set: {vm: vm5, resetAfter: 16s}, hang: {vm: vm5}}
  - {at: 19.72468984s, network: {node: node2, up: false}}
  - {at: 24.43688547s, network: {node: node2, up: true}}
  - {at: 27.945235973s, process: {node: node1, action: freeze}}
  - {at: 34.854218338s, drain: {node: node7, force: true}}
  - {at: 35.31670908s, process: {node: node6, action: freeze}}
  - {at: 38.102859107s, set: {vm: vm4, resetAfter: 23s}, hang: {vm: vm4}}
  - {at: 39.367943535s, config: {health.restartAfter: 4s}}
  - {at: 39.367943535s, probe: {node: node6, level: fatal}}
  - {at: 40.731181571s, probe: {node: node6, level: healthy}}
  - {at: 42.879576907s, resume: {node: node5}}
  - {at: 43.770763928s, network: {node: node4, up: false}}
  - {at: 44.079226665s, evacuate: {node: node1}}
  - {at: 46.74746655s, process: {node: node5, action: freeze}}
  - {at: 47.935866464s, set: {vm: vm8, resetAfter: 8s}, hang: {vm: vm8}}
  - {at: 49.011352828s, config: {health.restartAfter: 0s}}
  - {at: 49.011352828s, probe: {node: node2, level: critical}}
  - {at: 49.886356111s, set: {vm: vm10, resetAfter: 18s}, hang: {vm: vm10}}
  - {at: 50.120122587s, set: {vm: vm12, resetAfter: 29s}, hang: {vm: vm12}}
  - {at: 51.46675079s, process: {node: node3, action: freeze}}
  - {at: 51.842532047s, process: {node: node5, action: thaw}}
  - {at: 52.292416102s, network: {node: node5, up: false}}
  - {at: 52.528354139s, resume: {node: node7, failback: none}}
  - {at: 52.799422319s, config: {health.restartAfter: 0s}}
  - {at: 52.799422319s, probe: {node: node2, level: critical}}
  - {at: 53.235914115s, network: {node: node5, up: true}}
  - {at: 53.585313374s, network: {node: node7, up: false}}
  - {at: 53.76107057s, set: {vm: vm8, resetAfter: 26s}, hang: {vm: vm8}}
  - {at: 54.660671118s, probe: {node: node2, level: healthy}}
  - {at: 54.76692676s, process: {node: node6, action: thaw}}
  - {at: 55.877705617s, drain: {node: node6}}
  - {at: 56.61404534s, process: {node: node6, action: freeze}}
  - {at: 56.945105797s, process: {node: node4, action: freeze}}
  - {at: 58.46925413s, process: {node: node1, action: thaw}}
  - {at: 58.72441654s, network: {node: node7, up: true}}
  - {at: 59.814650215s, process: {node: node6, action: thaw}}
  - {at: 60.744428025s, network: {node: node4, up: false}}
  - {at: 61.063254826s, network: {node: node4, up: true}}
  - {at: 62.88173051s, process: {node: node4, action: thaw}}
  - {at: 63.630724556s, process: {node: node5, action: freeze}}
  - {at: 63.80704723s, set: {vm: vm5, resetAfter: 8s}, hang: {vm: vm5}}
  - {at: 64.408015532s, process: {node: node5, action: thaw}}
  - {at: 64.584727128s, set: {vm: vm10, resetAfter: 12s}, hang: {vm: vm10}}
  - {at: 75.623960528s, probe: {node: node2, level: healthy}}
repairAt: 81s
