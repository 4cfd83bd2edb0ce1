name: answers to renewals are slow until a host is cut off
seed: 2
nodes: {count: 3}
faultRates: {delay: 0.5, delayBy: 8s}
vms:
  - {name: db, owner: node3}
timeline:
  - {at: 10s, oneWay: {node: node3, outgoing: true, up: false}, fence: {node: node3}}
until: 30s
