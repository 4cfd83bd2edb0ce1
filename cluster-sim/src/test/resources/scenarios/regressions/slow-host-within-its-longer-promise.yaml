# A slow host turns its guest off after its own deadline, and before its longer promises end.
name: slow-host-within-its-longer-promise
seed: 12
nodes:
  - {name: node1, fencing: device}
  - {name: node2, fencing: device}
  - {name: node3, fencing: device}
servers: 3
driftPpm: 400
registrations: true
atomicSwitchOver: true
secondNetwork: false
featureLevel: 6
settings: {failover.quarantineAfter: 0, failover.quarantineDuration: 1m}
vms:
  - {name: vm1, memory: 2GiB, owner: node3}
faultRates: {callFailure: 0.13085129681148888, callHang: 0.060934465196691115, hangFor: 6.767283822s, lag: 0.07725470941839124, lagBy: 3.343585938s, refusal: 0.1673806790066205}
timeline:
  - {at: 69.865851785s, process: {node: node3, action: restart}}
  - {at: 87.687851266s, slowToStop: {node: node3, pause: 1.12853857s, turnOff: 1.107278495s}}
  - {at: 92.445720255s, disarm: {reason: a test}}
  - {at: 97.572547657s, arm: {}}
  - {at: 106.46180555s, process: {node: node1, action: restart}}
  - {at: 106.46180555s, process: {node: node2, action: restart}}
  - {at: 106.46180555s, process: {node: node3, action: restart}}
  - {at: 113.684672808s, freezeBeforeWrite: {node: node1, for: 10.871600808s}}
  - {at: 113.684672808s, freezeBeforeWrite: {node: node2, for: 10.871600808s}}
  - {at: 113.684672808s, freezeBeforeWrite: {node: node3, for: 10.871600808s}}
  - {at: 123.919787287s, process: {node: node2, action: restart}}
repairAt: 213s
