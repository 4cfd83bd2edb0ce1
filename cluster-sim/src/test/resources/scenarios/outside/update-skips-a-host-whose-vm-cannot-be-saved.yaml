name: a rolling update moves nothing off a host whose VM cannot be saved
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
vms:
  - {name: cad, owner: node1, share: data}
  - {name: web, owner: node1, share: data}
timeline:
  - {at: 20s, assignDevice: {vm: cad}}
  - {at: 90s, maintenance: {immovable: save, reboots: always, maxFailures: 0}}
until: 10m
expect:
  vms:
    cad: {node: node1, state: running, restarts: 0}
    web: {node: node1, state: running, migrations: 0}
