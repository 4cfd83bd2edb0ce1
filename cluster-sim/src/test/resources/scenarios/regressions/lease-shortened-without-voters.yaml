# A host hears of shorter leases while it reaches no voter. The long promises that it holds are still good.
name: lease-shortened-without-voters
nodes: {count: 3}
settings: {lease.duration: 49s}
vms:
  - {name: web, owner: node2}
timeline:
  - {at: 10s, coordinationLink: {node: node2, up: false}}
  - {at: 10.5s, config: {lease.duration: 3s500ms}}
  - {at: 11s, network: {node: node2, up: false}}
  - {at: 20s, process: {node: node1, action: kill}}
  - {at: 20s, process: {node: node3, action: kill}}
  - {at: 21s, network: {node: node2, up: true}, coordinationLink: {node: node2, up: true}}
  - {at: 30s, process: {node: node1, action: restart}}
  - {at: 30s, process: {node: node3, action: restart}}
until: 120s
expect:
  maxOutage: {web: 0s}
