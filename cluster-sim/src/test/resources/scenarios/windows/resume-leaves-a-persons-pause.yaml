name: a drain and a resume in Drover leave a pause that a person made in Windows
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
windowsCluster:
  roles:
    - {name: sql, owner: node1, monitored: true}
    - {name: web, owner: node2}
    - {name: mail, owner: node3, monitored: true}
timeline:
  - {at: 5s, windowsPause: {node: node1, paused: true}}
  - {at: 40s, drain: {node: node1}}
  - {at: 90s, resume: {node: node1, failback: immediate}}
until: 3m
expect:
  nodes: {node1: {state: up}}
  windowsNodes: {node1: drained}
