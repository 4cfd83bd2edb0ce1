name: another processor hinders no failover, and a device does
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
windowsCluster:
  roles:
    - {name: old, owner: node1}
    - {name: gpu, owner: node1}
    - {name: vault, owner: node1}
timeline:
  - {at: 10s, roleTie: {vm: old, by: processor}}
  - {at: 10s, roleTie: {vm: gpu, by: device}}
  - {at: 10s, roleTie: {vm: vault, by: tpm-key, nodes: [node3]}}
  - {at: 5m, power: {node: node1, on: false}}
until: 8m
expect:
  roles: {old: online, gpu: failed, vault: online}
  vms:
    vault: {node: node3, restarts: 1}
