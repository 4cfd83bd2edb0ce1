# node1 needs a long lease. node2 becomes a voter while node5 is dead, and its disk is slow.
name: a dead voter is removed before leases depend on a new one
seed: 8750482
nodes:
  - {name: node1}
  - {name: node2}
  - {name: node3, fencing: device}
  - {name: node4, fencing: device}
  - {name: node5, fencing: device}
servers: 5
driftPpm: 400
registrations: true
atomicSwitchOver: true
secondNetwork: true
replaceServersAfter: 8s
settings: {lease.duration: 3500ms, failover.startsPerNode: 1, failover.quarantineDuration: 1m}
vms:
  - {name: vm1, owner: node5}
  - {name: vm2, memory: 1GiB, owner: node5}
  - {name: vm3, owner: node1}
  - {name: vm4, owner: node3, state: off}
  - {name: vm5, owner: node5, state: off}
faultRates: {callFailure: 0.07334939615879908, callHang: 0.07529770632359177, hangFor: 7.296667925s}
timeline:
  - {at: 13.922530624s, process: {node: node2, action: restart}}
  - {at: 16.505706002s, loseGuard: {node: node3}}
  - {at: 18.66179118s, power: {node: node2, on: false}}
  - {at: 19.55423984s, power: {node: node2, on: true}}
  - {at: 24.475924271s, shutdown: {node: node4}}
  - {at: 28.995084329s, vote: {node: node4, voter: false}}
  - {at: 34.981576844s, vote: {node: node4, voter: true}}
  - {at: 35.715324208s, removeNode: {node: node4}}
  - {at: 39.051073613s, process: {node: node3, action: restart}}
  - {at: 40.452850649s, reinstall: {node: node5}}
  - {at: 40.762326149s, removeNode: {node: node4}}
  - {at: 44.089660164s, power: {node: node3, on: false}}
  - {at: 45.339937661s, power: {node: node4, on: false}}
  - {at: 45.339937661s, power: {node: node5, on: false}}
  - {at: 48.187961692s, power: {node: node5, on: false}}
  - {at: 50.12780086s, removeNode: {node: node4}}
  - {at: 53.777495954s, power: {node: node3, on: true}}
  - {at: 57.033752948s, power: {node: node4, on: true}}
  - {at: 57.650062253s, network: {node: node3, up: false}}
  - {at: 58.739217406s, network: {node: node3, up: true}}
  - {at: 62.668979557s, slowDisk: {node: node3, by: 5.351890067s}}
  - {at: 62.668979557s, slowDisk: {node: node4, by: 5.351890067s}}
  - {at: 66.365361417s, power: {node: node5, on: true}}
  - {at: 67.322636872s, slowDisk: {node: node1, by: 2.088382256s}}
  - {at: 67.322636872s, slowDisk: {node: node2, by: 2.088382256s}}
  - {at: 67.322636872s, slowDisk: {node: node3, by: 2.088382256s}}
  - {at: 67.322636872s, slowDisk: {node: node5, by: 2.088382256s}}
  - {at: 69.080365316s, loseGuard: {node: node3}}
  - {at: 71.665310176s, power: {node: node4, on: false}}
  - {at: 71.665310176s, power: {node: node5, on: false}}
  - {at: 71.729040542s, slowDisk: {node: node1, by: 3.573928309s}}
  - {at: 71.729040542s, slowDisk: {node: node2, by: 3.573928309s}}
  - {at: 71.729040542s, slowDisk: {node: node5, by: 3.573928309s}}
  - {at: 76.458482843s, vote: {node: node1, voter: true}}
  - {at: 84.997872777s, slowDisk: {node: node3}}
  - {at: 84.997872777s, slowDisk: {node: node4}}
  - {at: 85.776550147s, power: {node: node4, on: true}}
  - {at: 85.776550147s, power: {node: node5, on: true}}
  - {at: 87.514272158s, process: {node: node1, action: restart}}
  - {at: 88.226835702s, slowDisk: {node: node1}}
  - {at: 88.226835702s, slowDisk: {node: node2}}
  - {at: 88.226835702s, slowDisk: {node: node5}}
  - {at: 93.061952207s, power: {node: node4, on: true}}
  - {at: 93.061952207s, power: {node: node5, on: true}}
until: 100s
