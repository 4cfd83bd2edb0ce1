name: a guest is started by hand while the write that records its stop is on its way
seed: 7831143
nodes:
  - {name: node1}
  - {name: node2, fencing: device}
  - {name: node3, fencing: device}
  - {name: node4, fencing: device}
  - {name: node5, fencing: device}
  - {name: node6, fencing: device}
  - {name: node7, fencing: device}
  - {name: node8, fencing: device}
servers: 5
driftPpm: 400
registrations: true
atomicSwitchOver: true
secondNetwork: false
settings: {lease.duration: 17s250ms, lease.pauseBefore: 6s}
vms:
  - {name: vm1, owner: node4}
  - {name: vm2, memory: 2GiB, owner: node5}
  - {name: vm4, owner: node6}
  - {name: vm7, memory: 3GiB, care: moved, owner: node1}
faultRates: {loss: 0.22001773052748555, doubling: 0.06542867882904141, delay: 0.04747762184082907, delayBy: 3.696072787s, lag: 0.11873294432059356, lagBy: 0.691059291s, refusal: 0.09688703397153767}
timeline:
  - {at: 3.111570156s, leaderChange: {}}
  - {at: 9.355776871s, process: {node: node2, action: stop}}
  - {at: 10.65324724s, sleep: {node: node6, asleep: true}}
  - {at: 12.296020085s, sleep: {node: node6, asleep: false}}
  - {at: 14.135536935s, process: {node: node2, action: restart}}
  - {at: 15.157960565s, reboot: {node: node3}}
  - {at: 17.406579538s, sleep: {node: node1, asleep: true}}
  - {at: 18.763028533s, coordinationLink: {node: node3, up: false}}
  - {at: 19.451847327s, sleep: {node: node1, asleep: false}}
  - {at: 19.487498329s, process: {node: node8, action: restart}}
  - {at: 19.521572259s, certificate: {node: node2, valid: false}}
  - {at: 20.011457673s, coordinationLink: {node: node3, up: true}}
  - {at: 22.126073216s, process: {node: node5, action: stop}}
  - {at: 23.409206374s, process: {node: node1, action: restart}}
  - {at: 23.617590599s, certificate: {node: node2, valid: true}}
  - {at: 28.651189421s, byHand: {vm: vm1, action: turn-off}}
  - {at: 29.415403994s, reboot: {node: node6}}
  - {at: 32.285407972s, byHand: {vm: vm1, action: start}}
  - {at: 33.410122244s, process: {node: node2, action: stop}}
  - {at: 34.523730264s, certificate: {node: node7, valid: false}}
repairAt: 71s
