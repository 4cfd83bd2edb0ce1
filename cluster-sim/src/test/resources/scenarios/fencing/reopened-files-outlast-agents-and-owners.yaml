# The guest keeps running on node3, which nobody can reach. Its handles are closed once, and never again.
name: reopened files stay open when the new owner's agent restarts, and under the next owner
nodes: {count: 5}
registrations: true
atomicSwitchOver: true
vms:
  - {name: db, owner: node3, share: vms, preferredOwners: [node3, node1, node2]}
timeline:
  - {at: 1s, fileServer: {keeps: 2h, closes: true, reopens: true}}
  - {at: 15s, loseGuard: {node: node3}, process: {node: node3, action: kill}}
  - {at: 15s, network: {node: node3, up: false}}
  - {at: 50s, process: {node: node1, action: restart}}
  - {at: 80s, reboot: {node: node1}}
  - {at: 150s, power: {node: node3, on: false}}
  - {at: 160s, confirmDead: {node: node3}}
until: 4m
expect:
  vms: {db: {node: [node1, node2], state: running, restarts: 1}}
