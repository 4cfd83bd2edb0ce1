# node1 is unreachable without its agent and watchdog process, so its guest outlasts the failover. When its new agent
# joins, the VM waits for the share on node2, and the old guest is the only one that runs.
name: a guest that has outlasted a failover does not take its VM back
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
vms:
  - {name: db, owner: node1, share: vms, preferredOwners: node2}
timeline:
  - {at: 1s, fileServer: {keeps: 2h, closes: true}}
  - {at: 20s, loseGuard: {node: node1, hangs: true}, process: {node: node1, action: kill}}
  - {at: 20s, network: {node: node1, up: false}}
  - {at: 40s, storage: {node: node2, up: false}, network: {node: node1, up: true}}
  - {at: 50s, process: {node: node1, action: restart}}
  - {at: 65s, storage: {node: node2, up: true}, thawGuard: {node: node1}}
until: 90s
expect:
  vms: {db: {node: node2, state: running, restarts: 1}}
