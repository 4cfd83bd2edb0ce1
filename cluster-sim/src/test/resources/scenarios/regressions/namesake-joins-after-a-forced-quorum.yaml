# The second agent never reports, so the new voters cannot prove it gone. The fencing device is the first host's.
name: a host gets its name back from an agent that joined just after quorum was forced
nodes: [{name: node1, fencing: device}, {name: node2, fencing: device}, {name: node3, fencing: device}]
servers: 3
settings: {lease.duration: 3500ms}
vms:
  - {name: db, owner: node1}
timeline:
  - {at: 10s, power: {node: node2, on: false}}
  - {at: 10s, power: {node: node3, on: false}}
  - {at: 20s, namesake: {node: node3, on: node1}}
  - {at: 20s, slowDisk: {node: node1, by: 8s}}
  - {at: 21s, forceQuorum: {}}
  - {at: 28.3s, power: {node: node3, on: true}}
  - {at: 150s, slowDisk: {node: node1}}
repairAt: 160s
