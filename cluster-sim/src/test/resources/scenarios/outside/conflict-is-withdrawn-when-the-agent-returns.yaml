name: a conflict is withdrawn when the agent returns
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
settings: {failover.quarantineAfter: 0}
vms:
  - {name: erp, owner: node1, share: data}
timeline:
  - {at: 10s, copy: {vm: erp, node: node2}}
  - {at: 40s, process: {node: node1, action: stop}}
  - {at: 45s, runCopy: {vm: erp, node: node2, on: true}}
  - {at: 80s, process: {node: node1, action: restart}}
  - {at: 120s, power: {node: node1, on: false}}
until: 170s
expect:
  vms: {erp: {node: node3, state: running, restarts: 1}}
