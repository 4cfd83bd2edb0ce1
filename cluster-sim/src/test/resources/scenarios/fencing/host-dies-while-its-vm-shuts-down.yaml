name: a host dies while its VM shuts down
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
vms:
  - {name: mail, owner: node3, share: data}
timeline:
  - {at: 1s, fileServer: {keeps: 2h, closes: true}}
  - {at: 30s, stop: {vm: mail}}
  - {at: 30s500ms, power: {node: node3, on: false}}
  - {at: 90s, start: {vm: mail}}
until: 2m
expect:
  vms: {mail: {state: running}}
