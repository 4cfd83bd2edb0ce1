# node1's guard is replaced, and the data folder is lost before the new one has polled. It must still know vm10.
name: folder is lost as the guard starts
seed: 601581
nodes:
  - {name: node1}
  - {name: node2}
  - {name: node3}
  - {name: node4}
  - {name: node5}
servers: 5
driftPpm: 400
registrations: true
atomicSwitchOver: true
secondNetwork: false
settings: {lease.duration: 3500ms, failover.startsPerNode: 1, failover.quarantineDuration: 1m}
vms:
  - {name: vm1, owner: node3}
  - {name: vm2, memory: 3GiB, care: watched, owner: node2, state: off}
  - {name: vm3, memory: 1GiB, owner: node2, state: off}
  - {name: vm4, memory: 2GiB, owner: node5}
  - {name: vm5, memory: 2GiB, owner: node2, state: off}
  - {name: vm6, memory: 3GiB, owner: node2}
  - {name: vm7, liveMigratable: false, owner: node5}
  - {name: vm8, liveMigratable: false, care: watched, owner: node5}
  - {name: vm9, memory: 3GiB, liveMigratable: false, care: moved, owner: node3}
  - {name: vm10, memory: 3GiB, owner: node1}
timeline:
  - {at: 1s, fileServer: {keeps: 88s}}
  - {at: 5.177561815s, process: {node: node4, action: freeze}}
  - {at: 6.146260611s, process: {node: node4, action: thaw}}
  - {at: 10.387324729s, rename: {vm: vm5}}
  - {at: 18.238902236s, process: {node: node4, action: freeze}}
  - {at: 23.997964464s, network: {node: node1, up: false}}
  - {at: 24.212504969s, process: {node: node4, action: thaw}}
  - {at: 27.379670151s, network: {node: node2, up: false}}
  - {at: 28.31634565s, remove: {vm: vm7}}
  - {at: 28.752654032s, add: {vm: vm7, liveMigratable: false}}
  - {at: 29.164499824s, loseGuard: {node: node2, hangs: true}}
  - {at: 29.289097296s, power: {node: node2, on: false}}
  - {at: 29.328246048s, network: {node: node5, up: false}}
  - {at: 29.575724979s, coordinationLink: {node: node2, up: false}}
  - {at: 29.88766859s, power: {node: node2, on: false}}
  - {at: 32.063406649s, network: {node: node2, up: false}}
  - {at: 34.227015818s, network: {node: node2, up: false}}
  - {at: 35.224121922s, add: {vm: vm7, liveMigratable: false}}
  - {at: 35.820730719s, network: {node: node1, up: true}}
  - {at: 36.084300223s, loseGuard: {node: node3, hangs: true}}
  - {at: 36.612103292s, network: {node: node2, up: true}}
  - {at: 37.083750133s, loseGuard: {node: node5}}
  - {at: 37.899392794s, loseGuard: {node: node1}}
  - {at: 38.054640813s, process: {node: node1, action: kill}, wipeDisk: {node: node1}}
  - {at: 40.460148745s, process: {node: node4, action: freeze}}
  - {at: 42.673753019s, process: {node: node4, action: thaw}}
  - {at: 42.744152864s, loseGuard: {node: node2, hangs: true}}
  - {at: 43.764098023s, process: {node: node1, action: restart}}
  - {at: 45.493424648s, power: {node: node3, on: false}}
  - {at: 45.93747331s, network: {node: node2, up: false}}
  - {at: 46.664051997s, nameAlike: {vm: vm8}}
  - {at: 47.864923371s, remove: {vm: vm2}}
  - {at: 47.868317193s, coordinationLink: {node: node3, up: false}}
  - {at: 48.2429803s, add: {vm: vm7, liveMigratable: false}}
  - {at: 49.319171577s, power: {node: node3, on: true}}
  - {at: 50.722574308s, loseGuard: {node: node3, hangs: true}}
  - {at: 51.273719491s, remove: {vm: vm7}}
  - {at: 51.645407166s, add: {vm: vm2, memory: 3GiB, care: watched, node: node3}}
  - {at: 51.747649148s, add: {vm: vm7, liveMigratable: false}}
  - {at: 52.324950988s, remove: {vm: vm9}}
  - {at: 52.809429231s, nameAlike: {vm: vm4}}
  - {at: 53.294192366s, process: {node: node1, action: restart}}
  - {at: 53.698352395s, network: {node: node2, up: true}}
  - {at: 54.250908268s, process: {node: node1, action: freeze}}
  - {at: 56.644481367s, process: {node: node1, action: thaw}}
  - {at: 56.865306638s, network: {node: node2, up: true}}
  - {at: 56.91229261s, power: {node: node2, on: true}}
  - {at: 58.94559966s, loseGuard: {node: node5}}
  - {at: 59.84663524s, coordinationLink: {node: node2, up: true}}
  - {at: 62.635965795s, process: {node: node1, action: restart}}
  - {at: 63.842430942s, coordinationLink: {node: node3, up: true}}
  - {at: 67.281022492s, network: {node: node2, up: true}}
  - {at: 67.527783557s, add: {vm: vm9, memory: 3GiB, liveMigratable: false, care: moved}}
  - {at: 68.24079345s, add: {vm: vm2, memory: 3GiB, care: watched, node: node3}}
  - {at: 72.673725283s, power: {node: node2, on: true}}
  - {at: 73.385761593s, network: {node: node5, up: true}}
  - {at: 78.463235516s, add: {vm: vm7, liveMigratable: false}}
  - {at: 92.801108328s, add: {vm: vm2, memory: 3GiB, care: watched, node: node3}}
  - {at: 92.824122151s, add: {vm: vm7, liveMigratable: false}}
  - {at: 94.173851684s, add: {vm: vm9, memory: 3GiB, liveMigratable: false, care: moved}}
repairAt: 98s
