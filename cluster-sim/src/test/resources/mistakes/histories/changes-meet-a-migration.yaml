name: the settings of a VM change while it migrates
nodes: {count: 3}
faultRates: {lag: 0.5, lagBy: 1s}
vms:
  - {name: db, owner: node3, memory: 1GiB}
timeline:
  - {at: 5s, migrate: {vm: db, to: node2}}
  - {at: 5.5s, set: {vm: db, maxRestarts: 1}}
  - {at: 6.0s, set: {vm: db, maxRestarts: 2}}
  - {at: 6.5s, set: {vm: db, maxRestarts: 3}}
  - {at: 7.0s, set: {vm: db, maxRestarts: 4}}
  - {at: 7.5s, set: {vm: db, maxRestarts: 5}}
  - {at: 8.0s, set: {vm: db, maxRestarts: 6}}
  - {at: 8.5s, set: {vm: db, maxRestarts: 7}}
  - {at: 9.0s, set: {vm: db, maxRestarts: 8}}
  - {at: 9.5s, set: {vm: db, maxRestarts: 9}}
until: 20s
