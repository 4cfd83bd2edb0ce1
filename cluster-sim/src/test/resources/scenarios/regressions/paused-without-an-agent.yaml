# A switch-over fails while the source has no agent. The next agent must resume the guest.
name: paused-without-an-agent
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
  - {at: 19s, ambush: {when: paused, then: [{at: 0.004s, process: {node: node3, action: kill}}, {at: 0.022s, link: {from: node3, to: node2, up: false}}, {at: 0.011s, storage: {node: node3, up: false}}, {at: 1.103s, process: {node: node3, action: restart}}, {at: 11.241s, process: {node: node3, action: restart}}]}}
  - {at: 20s, migrate: {vm: vm1, to: node2}}
repairAt: 50s
until: 140s
