# node1 restarts vmms to take erp back, and is cut off meanwhile. Its other VM must not outlast the lease.
name: a lease expires while vmms restarts
nodes: [{name: node1}, {name: node2}, {name: node3, witness: true}]
registrations: true
atomicSwitchOver: true
settings: {lease.duration: 3500ms, failover.quarantineAfter: 0}
vms:
  - {name: erp, owner: node1, share: data}
  - {name: web, owner: node1, possibleOwners: node1}
  - {name: dc, owner: node1, care: moved}
timeline:
  - {at: 5s, files: {vm: erp, action: rehearse}}
  - {at: 10s, files: {vm: erp, action: checkpoint}}
  - {at: 30s, network: {node: node1, up: false}}
  - {at: 120s, network: {node: node1, up: true}}
  - {at: 180s, power: {node: node2, on: false}}
  - {at: 199s, network: {node: node1, up: false}}
  - {at: 250s, network: {node: node1, up: true}}
until: 400s
expect:
  vms:
    erp: {node: node1, state: running}
    web: {state: running, restarts: 1}
    dc: {state: running, restarts: 0}
