# Both processes of node1 fail as it loses its network, so that nothing tells it from a dead host.
name: a VM is preempted for one whose guest still runs on a host that passes for dead
nodes: {count: 3, memory: 4GiB}
registrations: true
atomicSwitchOver: true
settings: {lease.duration: 3500ms, placement.preempt: true}
vms:
  - {name: db, memory: 4GiB, priority: high, owner: node1}
  - {name: lab1, memory: 4GiB, priority: low, owner: node2}
  - {name: lab2, memory: 4GiB, priority: low, owner: node3}
timeline:
  - {at: 60s, loseGuard: {node: node1}, process: {node: node1, action: kill}, network: {node: node1, up: false}}
until: 3m
