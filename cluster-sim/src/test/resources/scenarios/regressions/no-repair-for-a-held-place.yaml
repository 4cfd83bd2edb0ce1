# Room has been made for a VM, and is not reported yet. No rule repair moves another VM for it.
name: no repair for a held place
seed: 840020
nodes:
  - {name: node1, memory: 7GiB}
  - {name: node2, memory: 10GiB}
  - {name: node3, memory: 7GiB}
  - {name: node4, memory: 8GiB}
  - {name: node5, memory: 8GiB}
servers: 5
driftPpm: 400
registrations: true
atomicSwitchOver: true
secondNetwork: false
featureLevel: 6
settings: {failover.failback: immediate, failover.startsPerNode: 1, failover.quarantineDuration: 1m, placement.preempt: true, placement.balance: automatic}
vms:
  - {name: vm1, readyAfter: 2s, owner: node4}
  - {name: vm2, preferredOwners: node2, startAfter: vm1, readyAfter: 3s, owner: node4}
  - {name: vm3, owner: node2}
  - {name: vm4, memory: 3GiB, preferredOwners: node5, owner: node1}
  - {name: vm5, possibleOwners: 'node1,node5', readyAfter: 3s, owner: node1}
  - {name: vm6, memory: 3GiB, priority: high, readyAfter: 2s, owner: node2}
  - {name: vm7, memory: 2GiB, priority: high, startAfter: vm5, owner: node2}
  - {name: vm8, memory: 1GiB, priority: high, preferredOwners: node3, owner: node2}
rules:
  - {name: rule0, type: separate, vms: [vm8, vm6, vm3], scope: rack}
  - {name: rule1, type: separate, vms: [vm4, vm3]}
  - {name: rule2, type: separate, vms: [vm6, vm1, vm2]}
timeline:
  - {at: 1s, fileServer: {keeps: 67s}}
  - {at: 7.624417421s, stopCluster: {}}
  - {at: 13.319259072s, power: {node: node5, on: false}}
  - {at: 13.528239704s, power: {node: node3, on: false}}
  - {at: 14.034926709s, power: {node: node2, on: false}}
  - {at: 14.607747045s, power: {node: node4, on: false}}
  - {at: 15.075069883s, power: {node: node1, on: false}}
  - {at: 27.134056961s, evacuate: {node: node5}}
  - {at: 44.315950825s, power: {node: node4, on: true}}
  - {at: 44.839910816s, power: {node: node1, on: true}}
  - {at: 49.032861478s, power: {node: node3, on: true}}
  - {at: 60.504443247s, drain: {node: node3}}
  - {at: 60.840120479s, evacuate: {node: node1}}
  - {at: 63.589640798s, stopCluster: {deadline: 60s}}
  - {at: 64.790006381s, power: {node: node1, on: false}}
  - {at: 65.025867146s, power: {node: node3, on: false}}
  - {at: 65.636885401s, power: {node: node4, on: false}}
  - {at: 66.164177814s, power: {node: node5, on: false}}
  - {at: 66.431135917s, power: {node: node2, on: false}}
  - {at: 71.083208619s, power: {node: node5, on: true}}
  - {at: 71.335613804s, power: {node: node2, on: true}}
  - {at: 95.338578348s, resume: {node: node3, failback: none}}
  - {at: 95.386839877s, power: {node: node1, on: true}}
  - {at: 95.907484454s, power: {node: node2, on: true}}
  - {at: 97.175226645s, power: {node: node5, on: true}}
  - {at: 103.755629905s, power: {node: node3, on: true}}
  - {at: 134.930279101s, power: {node: node4, on: true}}
  - {at: 174.874675187s, stopCluster: {deadline: 60s}}
  - {at: 180.747836356s, shutdown: {node: node4}}
  - {at: 181.116430481s, shutdown: {node: node5}}
  - {at: 181.184075322s, shutdown: {node: node1}}
  - {at: 181.315955083s, shutdown: {node: node3}}
  - {at: 181.708835695s, shutdown: {node: node2}}
  - {at: 213.503256851s, power: {node: node3, on: true}}
  - {at: 214.436805571s, power: {node: node2, on: true}}
  - {at: 215.972767178s, power: {node: node5, on: true}}
  - {at: 222.62392936s, power: {node: node4, on: true}}
  - {at: 233.086657697s, power: {node: node1, on: true}}
repairAt: 248s
