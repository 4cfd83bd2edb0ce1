# A node joins, and gets a lease from the previous voters, just before one more voter is added early.
name: voters-grow-past-a-joiner
seed: 960359
nodes:
  - {name: node1}
  - {name: node2}
  - {name: node3}
  - {name: node4}
  - {name: node5}
  - {name: node6}
  - {name: node7}
  - {name: node8}
  - {name: node9}
servers: 5
driftPpm: 400
registrations: false
atomicSwitchOver: true
secondNetwork: false
featureLevel: 5
settings: {failover.startsPerNode: 1, failover.quarantineDuration: 1m}
vms:
  - {name: vm1, maxRestarts: 15, maxRelocates: 15, owner: node1}
  - {name: vm2, memory: 3GiB, maxRestarts: 15, maxRelocates: 15, owner: node6}
  - {name: vm3, maxRestarts: 15, maxRelocates: 15, owner: node9}
  - {name: vm4, maxRestarts: 15, maxRelocates: 15, owner: node8}
  - {name: vm5, maxRestarts: 15, maxRelocates: 15, owner: node4}
  - {name: vm6, memory: 2GiB, maxRestarts: 15, maxRelocates: 15, owner: node5, state: off}
  - {name: vm7, memory: 2GiB, maxRestarts: 15, maxRelocates: 15, owner: node9}
  - {name: vm8, memory: 3GiB, maxRestarts: 15, maxRelocates: 15, owner: node7}
  - {name: vm9, memory: 3GiB, maxRestarts: 15, maxRelocates: 15, owner: node3}
faultRates: {lag: 0.46633701024233737, lagBy: 2.442769795s, refusal: 0.07395702744723752}
timeline:
  - {at: 18.526338471s, device: {node: node6, mood: deaf}, network: {node: node6, up: false}}
  - {at: 18.742178346s, device: {node: node6, mood: well}, network: {node: node6, up: true}}
  - {at: 36.56466982s, loseGuard: {node: node8, hangs: true}}
  - {at: 40.875474379s, drain: {node: node6, force: true}}
  - {at: 42.138676248s, partition: {groups: [[node1, node2, node3, node6, node7, node9], [node4, node5, node8]]}}
  - {at: 62.307770086s, loseGuard: {node: node3}}
  - {at: 64.566943939s, network: {node: node9, up: false}}
  - {at: 66.843322129s, network: {node: node9, up: true}}
  - {at: 68.378763403s, network: {node: node2, up: false}}
  - {at: 70.528377288s, network: {node: node2, up: true}}
  - {at: 77.033472374s, resume: {node: node6, failback: immediate}}
  - {at: 80.939562892s, loseGuard: {node: node6, hangs: true}}
  - {at: 82.361081749s, heal: {}}
  - {at: 93.370531593s, loseGuard: {node: node4}}
  - {at: 108.980699797s, shutdown: {node: node6}}
  - {at: 112.078264069s, power: {node: node7, on: false}}
  - {at: 112.139387607s, vote: {node: node6, voter: false}}
  - {at: 112.235175842s, power: {node: node3, on: false}}
  - {at: 112.292516479s, power: {node: node2, on: false}}
  - {at: 112.887398874s, power: {node: node1, on: false}}
  - {at: 112.911268812s, power: {node: node5, on: false}}
  - {at: 113.111496981s, power: {node: node6, on: false}}
  - {at: 113.229367997s, power: {node: node9, on: false}}
  - {at: 117.007260103s, storage: {node: node6, up: false}}
  - {at: 119.581738508s, removeNode: {node: node6}}
  - {at: 122.304855338s, certificate: {node: node8, valid: false}}
  - {at: 124.151802831s, storage: {node: node6, up: true}}
  - {at: 124.706501025s, forceQuorum: {}}
  - {at: 125.351134982s, removeNode: {node: node6}}
  - {at: 128.866072555s, removeNode: {node: node6}}
  - {at: 129.811812785s, device: {node: node3, mood: silent}}
  - {at: 132.661960797s, device: {node: node3, mood: well}}
  - {at: 134.007432072s, power: {node: node7, on: true}}
  - {at: 136.161051695s, power: {node: node5, on: true}}
  - {at: 137.578600553s, power: {node: node6, on: true}}
  - {at: 138.497380619s, certificate: {node: node2, valid: false}}
  - {at: 144.520793258s, reboot: {node: node5}}
  - {at: 146.486185844s, power: {node: node3, on: true}}
  - {at: 153.341237206s, power: {node: node6, on: true}}
  - {at: 154.110207199s, power: {node: node9, on: true}}
  - {at: 158.737827707s, power: {node: node1, on: true}}
  - {at: 158.917044327s, power: {node: node2, on: true}}
  - {at: 161.831174256s, certificate: {node: node8, valid: true}}
  - {at: 164.046331936s, power: {node: node8, on: true}}
  - {at: 172.02884352s, power: {node: node4, on: true}}
  - {at: 177.411264676s, loseGuard: {node: node3}}
  - {at: 177.445076595s, certificate: {node: node2, valid: true}}
  - {at: 191.417512168s, device: {node: node5, mood: slow}}
  - {at: 191.612527047s, partition: {groups: [[node2, node3, node4, node5], [node1, node6, node7, node8, node9]]}}
  - {at: 196.242945016s, reboot: {node: node1}}
  - {at: 208.329524022s, link: {from: node7, to: node4, up: false}}
  - {at: 211.686338165s, link: {from: node7, to: node4, up: true}}
  - {at: 211.798848345s, device: {node: node5, mood: well}}
  - {at: 219.370292364s, heal: {}}
  - {at: 244.706501025s, power: {node: node1, on: true}}
  - {at: 244.706501025s, power: {node: node2, on: true}}
  - {at: 244.706501025s, power: {node: node3, on: true}}
  - {at: 244.706501025s, power: {node: node4, on: true}}
  - {at: 244.706501025s, power: {node: node5, on: true}}
  - {at: 244.706501025s, power: {node: node6, on: true}}
  - {at: 244.706501025s, power: {node: node7, on: true}}
  - {at: 244.706501025s, power: {node: node8, on: true}}
  - {at: 244.706501025s, power: {node: node9, on: true}}
repairAt: 262s
