# A slow host is cut off before its new agent has joined. It must still begin to self-fence early.
name: slow-host-before-joining
seed: 1
nodes:
  - {name: node1}
  - {name: node2}
  - {name: node3}
servers: 3
driftPpm: 200
registrations: false
settings: {lease.duration: 3500ms}
vms:
  - {name: vm1, memory: 1GiB, owner: node3}
timeline:
  - {at: 15s, slowToStop: {node: node3, pause: 1.839s, turnOff: 2.461s}}
  - {at: 23.761s, coordinationLink: {node: node3, up: false}}
  - {at: 30s, process: {node: node3, action: restart}}
  - {at: 35.377s, network: {node: node3, up: false}}
repairAt: 50s
until: 140s
