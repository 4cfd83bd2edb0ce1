name: a forced drain is called off before a guest has shut down for it, and the guest runs on
nodes: {count: 4, memory: 32GiB, cpus: 8}
vms:
  - {name: db, memory: 8GiB, owner: node2, state: running, liveMigratable: false}
faults:
  - {vm: db, stopFails: 4}
timeline:
  - {at: 30s, drain: {node: node2, force: true}}
  - {at: 40s, resume: {node: node2, failback: none}}
until: 400s
expect:
  vms: {db: {node: [node2], state: running, restarts: 0}}
  nodes: {node2: {state: up}}
