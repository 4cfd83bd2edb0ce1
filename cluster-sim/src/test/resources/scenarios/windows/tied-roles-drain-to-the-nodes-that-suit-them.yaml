name: a drain tries every owner, and takes tied roles to the nodes that suit them
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
windowsCluster:
  roles:
    - {name: vault, owner: node1}
    - {name: dmz, owner: node1}
    - {name: old, owner: node1}
timeline:
  - {at: 10s, roleTie: {vm: vault, by: tpm-key, nodes: [node3]}}
  - {at: 10s, roleTie: {vm: dmz, by: switch, nodes: [node2]}}
  - {at: 10s, roleTie: {vm: old, by: processor, nodes: [node3]}}
  - {at: 5m, windowsPause: {node: node1, paused: true}}
until: 7m
expect:
  windowsNodes: {node1: drained}
  vms:
    vault: {node: node3, restarts: 0}
    dmz: {node: node2, restarts: 0}
    old: {node: node3, restarts: 0}
