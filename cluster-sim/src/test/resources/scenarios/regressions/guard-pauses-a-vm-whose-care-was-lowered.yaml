# An agent loses its folder just as a VM's care is lowered. Its guard pauses that VM, and the next agent resumes it.
name: guard-pauses-a-vm-whose-care-was-lowered
seed: 431103
nodes:
  - {name: node1, memory: 11GiB}
  - {name: node2, memory: 11GiB}
  - {name: node3, memory: 11GiB}
servers: 3
driftPpm: 400
registrations: false
atomicSwitchOver: false
secondNetwork: false
settings: {lease.duration: 3500ms, failover.quarantineAfter: 0, failover.quarantineDuration: 1m, placement.preempt: true}
vms:
  - {name: vm1, priority: low, care: moved, owner: node1}
  - {name: vm2, priority: low, readyAfter: 2s, care: moved, owner: node2}
  - {name: vm3, memory: 3GiB, priority: low, readyAfter: 1s, owner: node3}
  - {name: vm4, memory: 3GiB, startAfter: vm1, readyAfter: 2s, owner: node3}
  - {name: vm5, memory: 3GiB, startAfter: vm2, readyAfter: 3s, owner: node1}
  - {name: vm6, memory: 1GiB, priority: high, readyAfter: 4s, care: moved, owner: node2}
  - {name: vm7, memory: 3GiB, readyAfter: 3s, owner: node2}
  - {name: vm8, readyAfter: 3s, owner: node3}
faultRates: {callFailure: 0.08027284177416015, callHang: 0.06776245573712995, hangFor: 26.972012519s}
timeline:
  - {at: 5.620456404s, power: {node: node3, on: false}}
  - {at: 6.626090076s, loseGuard: {node: node2}}
  - {at: 11.371570433s, power: {node: node3, on: true}}
  - {at: 13.463235437s, process: {node: node1, action: kill}}
  - {at: 17.265469883s, process: {node: node1, action: restart}}
  - {at: 21.538566351s, process: {node: node1, action: restart}}
  - {at: 23.186864747s, process: {node: node3, action: kill}}
  - {at: 24.422516278s, process: {node: node3, action: restart}}
  - {at: 24.622456457s, set: {vm: vm1, care: watched}}
  - {at: 26.629116048s, loseGuard: {node: node1}}
  - {at: 29.1696919s, process: {node: node3, action: restart}}
  - {at: 29.271976s, nameAlike: {vm: vm3}}
  - {at: 32.073560204s, process: {node: node1, action: freeze}}
  - {at: 32.536908897s, process: {node: node3, action: kill}}
  - {at: 32.604106919s, rename: {vm: vm4}}
  - {at: 32.869016814s, set: {vm: vm7, care: moved}}
  - {at: 32.880441505s, process: {node: node2, action: kill}, wipeDisk: {node: node2}}
  - {at: 33.306902887s, power: {node: node1, on: false}}
  - {at: 33.359355304s, process: {node: node3, action: restart}}
  - {at: 34.560960075s, power: {node: node1, on: false}}
  - {at: 36.621596511s, power: {node: node1, on: true}}
  - {at: 36.71913944s, loseGuard: {node: node3}}
  - {at: 39.753431568s, process: {node: node3, action: freeze}}
  - {at: 41.65902209s, process: {node: node2, action: restart}}
  - {at: 42.879260474s, process: {node: node3, action: thaw}}
  - {at: 45.60286828s, process: {node: node1, action: freeze}}
  - {at: 46.325234511s, power: {node: node3, on: false}}
  - {at: 46.552460587s, process: {node: node1, action: thaw}}
  - {at: 48.991744909s, bystander: {node: node3}}
  - {at: 49.01212542s, process: {node: node2, action: kill}}
  - {at: 51.27160618s, power: {node: node3, on: true}}
  - {at: 52.239448799s, power: {node: node1, on: true}}
repairAt: 63s
