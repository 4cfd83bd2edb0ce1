name: restarted processes wait for a slow pause
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
vms:
  - {name: mail, owner: node3, share: data}
timeline:
  - {at: 1s, fileServer: {keeps: 2h, closes: true}}
  - {at: 30s, loseGuard: {node: node3}, process: {node: node3, action: kill}}
  - {at: 2m, slowToStop: {node: node3, pause: 8s, turnOff: 100ms, sudden: true}}
  - {at: 179s, network: {node: node3, up: false}}
  - {at: 3m, process: {node: node3, action: restart}}
  - {at: 195s, network: {node: node3, up: true}}
until: 5m
expect:
  vms: {mail: {node: node3, state: running, restarts: 0}}
