name: the status tells of a host whose role cannot leave, whatever ties it
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
windowsCluster:
  roles:
    - {name: gpu, owner: node1}
    - {name: files, owner: node1}
    - {name: vault, owner: node2}
    - {name: dmz, owner: node2}
    - {name: old, owner: node3}
timeline:
  - {at: 10s, roleTie: {vm: gpu, by: device}}
  - {at: 10s, roleTie: {vm: files, by: local-files}}
  - {at: 10s, roleTie: {vm: vault, by: tpm-key}}
  - {at: 10s, roleTie: {vm: dmz, by: switch}}
  - {at: 10s, roleTie: {vm: old, by: processor}}
until: 6m
expect:
  problems: [node-undrainable]
