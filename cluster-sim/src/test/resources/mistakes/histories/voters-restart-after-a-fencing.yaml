name: a fenced host reaches its voters only after they have restarted
nodes: {count: 3}
settings: {lease.duration: 3500ms}
vms:
  - {name: db, owner: node3}
timeline:
  - {at: 5s, network: {node: node3, up: false}, coordinationLink: {node: node3, up: false}}
  - {at: 15s, process: [{node: node1, action: kill}, {node: node2, action: kill}]}
  - {at: 16s, network: {node: node3, up: true}}
  - {at: 17s, process: [{node: node1, action: restart}, {node: node2, action: restart}]}
until: 30s
