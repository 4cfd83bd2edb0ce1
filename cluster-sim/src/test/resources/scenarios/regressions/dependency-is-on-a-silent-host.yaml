# The last report of a dead host says that a VM runs. One that starts after it still waits.
name: dependency-is-on-a-silent-host
seed: 360369
nodes:
  - {name: node1, memory: 5GiB}
  - {name: node2, memory: 5GiB, fencing: device}
  - {name: node3, memory: 5GiB, fencing: device}
  - {name: node4, memory: 5GiB}
  - {name: node5, memory: 5GiB}
  - {name: node6, memory: 5GiB, fencing: device}
  - {name: node7, memory: 5GiB, fencing: device}
servers: 5
driftPpm: 400
registrations: true
atomicSwitchOver: true
secondNetwork: true
featureLevel: 6
settings: {failover.quarantineAfter: 0, failover.quarantineDuration: 1m}
vms:
  - {name: vm1, memory: 3GiB, readyAfter: 3s, owner: node1}
  - {name: vm2, memory: 1GiB, startAfter: vm1, readyAfter: 1s, owner: node2}
  - {name: vm3, memory: 1GiB, priority: high, owner: node3}
  - {name: vm4, memory: 3GiB, priority: low, owner: node4}
  - {name: vm5, memory: 3GiB, readyAfter: 4s, owner: node5}
  - {name: vm6, memory: 1GiB, priority: low, readyAfter: 3s, owner: node6}
  - {name: vm7, memory: 1GiB, readyAfter: 1s, owner: node7}
  - {name: vm8, memory: 3GiB, priority: high, startAfter: vm6, readyAfter: 1s, owner: node2}
  - {name: vm9, memory: 2GiB, priority: low, readyAfter: 1s, owner: node3}
  - {name: vm10, memory: 2GiB, owner: node6}
faultRates: {loss: 0.17207575885895574, doubling: 0.08308871846846458, delay: 0.16400275033544742, delayBy: 1.849604369s}
timeline:
  - {at: 1s, fileServer: {keeps: 109s}}
  - {at: 8.762575652s, leaderChange: {}}
  - {at: 9.960635638s, process: {node: node4, action: kill}}
  - {at: 12.356760555s, process: {node: node4, action: restart}}
  - {at: 16.064122737s, device: {node: node2, mood: deaf}, network: {node: node2, up: false}}
  - {at: 24.07722783s, loseGuard: {node: node7, hangs: true}}
  - {at: 25.649378811s, network: {node: node4, up: false}}
  - {at: 26.425841906s, leaderChange: {}}
  - {at: 27.729038068s, namesake: {node: node4, on: node1}}
  - {at: 31.154082908s, network: {node: node4, up: true}}
  - {at: 34.087473002s, reinstall: {node: node2}}
  - {at: 42.380181533s, power: {node: node1, on: false}}
  - {at: 43.259166243s, disarm: {reason: a test}}
  - {at: 43.269162148s, config: {lease.duration: 23s}}
  - {at: 44.591515023s, vote: {node: node1, voter: false}}
  - {at: 44.980562956s, device: {node: node2, mood: well}, network: {node: node2, up: true}}
  - {at: 47.999207217s, arm: {}}
  - {at: 51.452486941s, loseGuard: {node: node5, hangs: true}}
  - {at: 55.4935072s, removeNode: {node: node1}}
  - {at: 61.086578543s, removeNode: {node: node1}}
  - {at: 63.387510862s, coordinationLink: {node: node2, up: false}, network: {node: node2, up: false}}
  - {at: 66.257966146s, process: {node: node2, action: restart}}
  - {at: 66.257966146s, process: {node: node4, action: restart}}
  - {at: 66.257966146s, process: {node: node6, action: restart}}
  - {at: 66.257966146s, process: {node: node7, action: restart}}
  - {at: 68.460375145s, network: {node: node2, up: true}}
  - {at: 68.661834638s, server: {number: 1, up: false}}
  - {at: 68.903492625s, removeNode: {node: node1}}
  - {at: 71.027068535s, config: {lease.duration: 3s500ms}}
  - {at: 71.562384587s, server: {number: 1, up: true}}
  - {at: 75.475867478s, power: {node: node1, on: true}}
  - {at: 78.568990554s, coordinationLink: {node: node2, up: true}}
  - {at: 85.076894056s, loseGuard: {node: node6}}
  - {at: 87.331437085s, process: {node: node7, action: kill}}
  - {at: 95.099944459s, power: {node: node5, on: false}}
  - {at: 95.099944459s, power: {node: node6, on: false}}
  - {at: 95.099944459s, power: {node: node7, on: false}}
  - {at: 100.858079717s, process: {node: node7, action: restart}}
  - {at: 103.031940994s, power: {node: node5, on: false}}
  - {at: 103.883854007s, coordinationLink: {node: node1, up: false}, network: {node: node1, up: false}}
  - {at: 104.82471028s, confirmDead: {node: node5}}
  - {at: 105.352258328s, slowDisk: {node: node1, by: 2.92623329s}}
  - {at: 105.352258328s, slowDisk: {node: node2, by: 2.92623329s}}
  - {at: 105.352258328s, slowDisk: {node: node3, by: 2.92623329s}}
  - {at: 105.352258328s, slowDisk: {node: node4, by: 2.92623329s}}
  - {at: 105.352258328s, slowDisk: {node: node5, by: 2.92623329s}}
  - {at: 105.352258328s, slowDisk: {node: node6, by: 2.92623329s}}
  - {at: 105.352258328s, slowDisk: {node: node7, by: 2.92623329s}}
  - {at: 109.227135905s, power: {node: node5, on: true}}
  - {at: 109.227135905s, power: {node: node6, on: true}}
  - {at: 109.227135905s, power: {node: node7, on: true}}
  - {at: 115.592553853s, process: {node: node1, action: restart}}
  - {at: 115.621868306s, device: {node: node7, mood: silent}}
  - {at: 116.788955274s, device: {node: node7, mood: well}}
  - {at: 143.031940994s, power: {node: node5, on: true}}
  - {at: 146.362930505s, process: {node: node1, action: restart}}
  - {at: 146.362930505s, process: {node: node2, action: restart}}
  - {at: 146.362930505s, process: {node: node3, action: restart}}
  - {at: 146.362930505s, process: {node: node4, action: restart}}
  - {at: 146.362930505s, process: {node: node5, action: restart}}
  - {at: 146.362930505s, process: {node: node6, action: restart}}
  - {at: 146.362930505s, process: {node: node7, action: restart}}
  - {at: 147.906268382s, power: {node: node1, on: false}}
  - {at: 147.954653952s, process: {node: node3, action: restart}}
  - {at: 147.954653952s, process: {node: node4, action: restart}}
  - {at: 147.954653952s, process: {node: node5, action: restart}}
  - {at: 148.729276418s, confirmDead: {node: node1}}
  - {at: 152.133434171s, fence: {node: node7}}
  - {at: 163.193045212s, network: {node: node1, up: true}}
  - {at: 175.610542536s, coordinationLink: {node: node1, up: true}}
  - {at: 187.906268382s, power: {node: node1, on: true}}
repairAt: 189s
