name: voters with slow disks die just after a fencing
nodes: {count: 3}
settings: {lease.duration: 3500ms}
vms:
  - {name: db, owner: node3}
timeline:
  - {at: 4s, slowDisk: [{node: node1, by: 8s}, {node: node2, by: 8s}], ambush: {when: fenced, then: [{at: 10ms, process: [{node: node1, action: kill}, {node: node2, action: kill}]}, {at: 1s, slowDisk: [{node: node1, by: 0s}, {node: node2, by: 0s}]}, {at: 1s, network: {node: node3, up: true}}, {at: 2s, process: [{node: node1, action: restart}, {node: node2, action: restart}]}]}}
  - {at: 5s, network: {node: node3, up: false}, coordinationLink: {node: node3, up: false}}
until: 40s
