name: a watchdog process that has hung through a rejoin pauses nothing if the lease had no gap
seed: 7200872
nodes:
  - {name: node1}
  - {name: node2}
  - {name: node3}
  - {name: node4}
  - {name: node5}
servers: 5
driftPpm: 400
registrations: true
atomicSwitchOver: true
secondNetwork: false
settings: {lease.duration: 17s250ms, lease.pauseBefore: 6s}
vms:
  - {name: vm2, memory: 2GiB, owner: node5}
timeline:
  - {at: 27.612871792s, config: {lease.duration: 37s}}
  - {at: 50.968537722s, loseGuard: {node: node5, hangs: true}, process: {node: node5, action: freeze}}
  - {at: 72.486898404s, process: {node: node5, action: restart}}
  - {at: 92.489607178s, thawGuard: {node: node5}}
repairAt: 131s
