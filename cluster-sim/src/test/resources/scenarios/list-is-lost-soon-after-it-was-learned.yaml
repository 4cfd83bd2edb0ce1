# A new guard must read the list that the agent has made from the records, before the data folder is lost again.
name: list-is-lost-soon-after-it-was-learned
nodes: {count: 3}
settings: {lease.duration: 30s, failover.suspectAfter: 25s}
vms:
  - {name: vm1, owner: node3}
timeline:
  - {at: 20s, loseGuard: {node: node3}}
  - {at: 20.01s, process: {node: node3, action: kill}, wipeDisk: {node: node3}}
  - {at: 21s, process: {node: node3, action: restart}, coordinationLink: {node: node3, up: false}}
  - {at: 23s, coordinationLink: {node: node3, up: true}}
  - {at: 28s, process: {node: node3, action: kill}, wipeDisk: {node: node3}}
repairAt: 90s
