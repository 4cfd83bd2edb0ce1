name: a pair that a failover brought together is parted, and one that a person placed is not
nodes: [{name: node1}, {name: node2}, {name: node3, witness: true}]
registrations: true
atomicSwitchOver: true
rules:
  - {name: dns, type: separate, vms: [dns1, dns2], enforced: false}
  - {name: web, type: separate, vms: [web1, web2], enforced: false}
vms:
  - {name: dns1, owner: node1}
  - {name: dns2, owner: node2}
  - {name: web1, owner: node1}
  - {name: web2, owner: node1}
timeline:
  - {at: 30s, power: {node: node2, on: false}}
  - {at: 90s, power: {node: node2, on: true}}
until: 6m
expect:
  vms:
    dns2: {node: [node2], state: running, restarts: 1, migrations: 1}
    web1: {migrations: 0}
    web2: {migrations: 0}
