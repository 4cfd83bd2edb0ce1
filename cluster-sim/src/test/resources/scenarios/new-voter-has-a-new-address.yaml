# A host whose address has changed becomes the second voter. The first reads that address before its lease runs out.
name: new-voter-has-a-new-address
seed: 491471
nodes:
  - {name: node1, memory: 6GiB}
  - {name: node2, memory: 6GiB}
  - {name: node3, memory: 6GiB}
  - {name: node4, memory: 6GiB}
servers: 3
driftPpm: 400
registrations: false
atomicSwitchOver: false
secondNetwork: false
settings: {lease.duration: 3500ms, failover.quarantineAfter: 0, failover.quarantineDuration: 1m, placement.preempt: true, placement.link: 1GiB}
vms:
  - {name: vm1, priority: high, readyAfter: 2s, owner: node1}
  - {name: vm2, readyAfter: 4s, owner: node2}
  - {name: vm3, priority: low, startAfter: vm1, readyAfter: 1s, owner: node3}
  - {name: vm4, memory: 1GiB, priority: low, readyAfter: 3s, owner: node4}
faultRates: {lag: 0.24257282636234428, lagBy: 0.559615767s, refusal: 0.06592513545666427}
timeline:
  - {at: 17.064452687s, network: {node: node3, up: false}}
  - {at: 19.668671027s, power: {node: node3, on: false}}
  - {at: 21.382994917s, namesake: {node: node3, on: node4}}
  - {at: 21.882015869s, power: {node: node3, on: true}}
  - {at: 22.69255308s, network: {node: node4, up: false}}
  - {at: 25.423444881s, namesake: {node: node3, on: node1}}
  - {at: 27.488286371s, power: {node: node4, on: false}}
  - {at: 28.020949556s, network: {node: node4, up: true}}
  - {at: 29.067933225s, power: {node: node4, on: true}}
  - {at: 29.478892908s, network: {node: node4, up: false}}
  - {at: 33.539704485s, network: {node: node4, up: true}}
  - {at: 33.932240814s, namesake: {node: node4, on: node2}}
  - {at: 39.401436575s, process: {node: node2, action: restart}}
  - {at: 48.456034324s, shutdown: {node: node3}}
  - {at: 49.545952111s, vote: {node: node3, voter: false}}
  - {at: 57.697788091s, removeNode: {node: node3}}
  - {at: 59.70249145s, network: {node: node3, up: true}}
  - {at: 62.077028629s, network: {node: node3, up: false}}
  - {at: 62.295849516s, network: {node: node3, up: true}}
  - {at: 63.370900106s, shutdown: {node: node2}}
  - {at: 66.180963058s, removeNode: {node: node3}}
  - {at: 66.628139099s, reinstall: {node: node4}}
  - {at: 67.572823898s, vote: {node: node2, voter: true}}
  - {at: 69.953932453s, removeNode: {node: node2}}
  - {at: 76.131643448s, removeNode: {node: node3}}
  - {at: 78.940755622s, removeNode: {node: node2}}
  - {at: 79.393482155s, power: {node: node3, on: true}}
  - {at: 79.583115662s, network: {node: node3, up: false}}
  - {at: 88.847809109s, removeNode: {node: node2}}
repairAt: 91s
