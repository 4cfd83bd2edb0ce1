name: a migration-only VM leaves a confirmed host
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
vms:
  - {name: mail, owner: node3, share: data, care: moved}
timeline:
  - {at: 1s, fileServer: {keeps: 2h, closes: true}}
  - {at: 30s, power: {node: node3, on: false}}
  - {at: 70s, confirmDead: {node: node3}}
  - {at: 90s, start: {vm: mail}}
until: 2m
expect:
  vms: {mail: {state: running}}
