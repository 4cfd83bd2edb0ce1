# A migration leaves its guest paused, and the agent restarts before it can resume it. The next agent must.
name: paused-and-agent-restarts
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
  - {at: 19s, ambush: {when: paused, then: [{at: 0.013s, storage: {node: node3, up: false}}, {at: 0.037s, link: {from: node3, to: node2, up: false}}, {at: 0.019s, power: {node: node2, on: false}}, {at: 18.174s, process: {node: node3, action: restart}}]}}
  - {at: 20s, migrate: {vm: vm1, to: node2}}
repairAt: 50s
until: 140s
