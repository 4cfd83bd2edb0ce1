# A start hangs until the lease has expired. The guest must be off as soon as its slow host can do that.
name: start-after-the-lease
seed: 6
nodes:
  - {name: node1}
  - {name: node2}
  - {name: node3}
servers: 3
driftPpm: 200
registrations: false
settings: {lease.duration: 3500ms}
vms:
  - {name: vm1, memory: 1GiB, owner: node3, state: off}
timeline:
  - {at: 5s, slowToStop: {node: node3, pause: 1.5s, turnOff: 1.915s}}
  - {at: 19s, hangNextCall: {node: node3, for: 8.357s}}
  - {at: 20s, start: {vm: vm1}}
  - {at: 21.976s, renewals: {node: node3, up: false}, process: {node: node3, action: freeze}}
repairAt: 45s
until: 135s
