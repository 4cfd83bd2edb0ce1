# vm1 fits beside vm4. But vm4 starts after vm3, and the plan without vm4 gives the room to vm3. So vm1 is not safe.
name: plan changes without a waiting vm
seed: 602961
nodes:
  - {name: node1, memory: 6GiB, fencing: device}
  - {name: node2, memory: 6GiB, fencing: device}
  - {name: node3, memory: 6GiB, witness: true}
servers: 3
driftPpm: 400
registrations: true
atomicSwitchOver: true
secondNetwork: false
featureLevel: 6
settings: {failover.startsPerNode: 1, failover.quarantineDuration: 1m, placement.preempt: true, placement.link: 1GiB}
vms:
  - {name: vm1, memory: 1GiB, priority: low, readyAfter: 2s, owner: node1}
  - {name: vm2, memory: 2GiB, priority: low, startAfter: vm1, readyAfter: 2s, owner: node2}
  - {name: vm3, priority: low, readyAfter: 2s, owner: node1}
  - {name: vm4, memory: 1GiB, priority: low, startAfter: vm3, owner: node2}
faultRates: {loss: 0.20056079838355403, doubling: 0.011192972858048877, delay: 0.033369541553611604, delayBy: 1.591028583s}
timeline:
  - {at: 1s, fileServer: {keeps: 32s}}
  - {at: 10.190440769s, process: {node: node1, action: freeze}}
  - {at: 13.919814892s, network: {node: node2, up: false}}
  - {at: 14.350080687s, reboot: {node: node3}}
  - {at: 14.529523098s, drain: {node: node1, deadline: 24s, force: true}}
  - {at: 16.073424426s, config: {health.restartAfter: 0s}}
  - {at: 16.073424426s, probe: {node: node1, level: fatal}}
  - {at: 16.296386058s, process: {node: node1, action: thaw}}
  - {at: 17.145675449s, reboot: {node: node2}}
  - {at: 18.250995821s, resume: {node: node1, failback: immediate}}
  - {at: 18.421820797s, probe: {node: node1, level: healthy}}
  - {at: 19.430847835s, network: {node: node2, up: true}}
  - {at: 19.704401311s, process: {node: node1, action: restart}}
  - {at: 20.573141002s, config: {health.restartAfter: 0s}}
  - {at: 20.573141002s, probe: {node: node3, level: critical}}
  - {at: 22.385109595s, probe: {node: node3, level: healthy}}
  - {at: 23.524643935s, config: {health.restartAfter: 0s}}
  - {at: 23.524643935s, probe: {node: node1, level: warning}}
  - {at: 24.150362085s, process: {node: node1, action: restart}}
  - {at: 26.559067568s, network: {node: node2, up: false}}
  - {at: 27.078589199s, storage: {node: node3, up: false}}
  - {at: 27.925778432s, probe: {node: node1, level: healthy}}
  - {at: 33.82076985s, network: {node: node2, up: false}}
  - {at: 34.347525111s, drain: {node: node2}}
  - {at: 34.459223919s, guestShutdown: {vm: vm3}}
  - {at: 34.732163786s, config: {health.restartAfter: 0s}}
  - {at: 34.732163786s, probe: {node: node1, level: critical}}
  - {at: 36.250068752s, process: {node: node3, action: restart}}
  - {at: 37.121290993s, probe: {node: node1, level: healthy}}
  - {at: 39.109469892s, reboot: {node: node2}}
  - {at: 41.08876317s, config: {health.restartAfter: 0s}}
  - {at: 41.08876317s, probe: {node: node3, level: critical}}
  - {at: 43.131096806s, config: {health.restartAfter: 0s}}
  - {at: 43.131096806s, probe: {node: node3, level: critical}}
  - {at: 43.478890662s, probe: {node: node3, level: healthy}}
  - {at: 45.232859386s, process: {node: node3, action: freeze}}
  - {at: 45.848297469s, storage: {node: node3, up: true}}
  - {at: 46.660686034s, network: {node: node1, up: false}}
  - {at: 47.267764379s, process: {node: node1, action: freeze}}
  - {at: 48.894670239s, config: {health.restartAfter: 0s}}
  - {at: 48.894670239s, probe: {node: node2, level: warning}}
  - {at: 49.561745177s, probe: {node: node3, level: healthy}}
  - {at: 50.32265832s, probe: {node: node2, level: healthy}}
  - {at: 51.187075508s, process: {node: node3, action: thaw}}
  - {at: 52.398684998s, network: {node: node1, up: true}}
  - {at: 54.348867541s, resume: {node: node2, failback: none}}
  - {at: 56.915050229s, process: {node: node2, action: restart}}
  - {at: 58.65051716s, process: {node: node1, action: thaw}}
  - {at: 69.523952577s, network: {node: node2, up: true}}
  - {at: 77.881883109s, network: {node: node2, up: true}}
repairAt: 88s
