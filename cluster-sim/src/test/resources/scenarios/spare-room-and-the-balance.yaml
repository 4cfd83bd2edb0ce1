# Only node3 could take erp. The balance and a start would both like that host best.
name: neither a balance nor a start takes the spare room
nodes: {count: 3, memory: 100GiB}
settings: {placement.spareHosts: 1, placement.balance: automatic}
vms:
  - {name: erp, memory: 85GiB, owner: node1}
  - {name: web1, memory: 20GiB, owner: node2}
  - {name: web2, memory: 20GiB, owner: node2}
  - {name: web3, memory: 10GiB, owner: node2}
  - {name: late, memory: 8GiB, state: off}
timeline:
  - {at: 20m, start: {vm: late}}
until: 25m
expect:
  vms:
    web1: {migrations: 0}
    web2: {migrations: 0}
    web3: {node: node3, migrations: 1}
    late: {node: [node1, node2], state: running}
