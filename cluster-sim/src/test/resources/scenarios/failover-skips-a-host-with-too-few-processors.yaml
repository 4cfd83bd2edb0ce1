name: a failover skips the emptiest host, because it has fewer logical processors than the VM needs
nodes: [{name: node1, cpus: 48}, {name: node2, cpus: 48}, {name: node3, cpus: 12, memory: 512GiB}]
registrations: true
atomicSwitchOver: true
vms: [{name: reports, cpus: 16, owner: node1}]
timeline:
  - {at: 20s, power: {node: node1, on: false}}
until: 45s
expect:
  vms: {reports: {node: node2, state: running, restarts: 1}}
