name: the last of two hosts reboots twice while cut off, and starts no old copy
nodes: {count: 2}
registrations: true
atomicSwitchOver: true
servers: 2
vms:
  - {name: db, owner: node1, replica: node2, care: moved, startAction: nothing}
timeline:
  - {at: 30s, shutdown: {node: node2}}
  - {at: 90s, shutdown: {node: node1}}
  - {at: 3m, power: {node: node2, on: true}}
  - {at: 4m, forceQuorum: {node: node2}}
  - {at: 5m, replicaFailover: {node: node1}}
  - {at: 6m, power: {node: node1, on: true}, network: {node: node1, up: false}}
  - {at: 8m, reboot: {node: node1}}
  - {at: 11m, network: {node: node1, up: true}}
until: 12m
expect:
  vms: {db: {node: node2, state: running}}
  nodes: {node1: {state: up}}
