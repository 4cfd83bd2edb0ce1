# A VM has just left an ailing host, whose report still counts its memory. No VM is shut down for that room.
name: preemption just after an evacuation
seed: 812168
nodes:
  - {name: node1, memory: 10GiB}
  - {name: node2, memory: 10GiB}
  - {name: node3, memory: 10GiB}
  - {name: node4, memory: 10GiB}
  - {name: node5, memory: 10GiB}
servers: 5
driftPpm: 400
registrations: true
atomicSwitchOver: true
secondNetwork: false
featureLevel: 1
settings: {failover.startsPerNode: 1, failover.quarantineDuration: 1m, placement.preempt: true, placement.link: 1GiB}
vms:
  - {name: vm1, memory: 2GiB, priority: high, owner: node1, state: off}
  - {name: vm2, priority: high, readyAfter: 4s, owner: node2}
  - {name: vm3, memory: 2GiB, priority: low, readyAfter: 2s, owner: node3}
  - {name: vm4, priority: low, owner: node4}
  - {name: vm5, startAfter: vm3, owner: node5}
  - {name: vm6, startAfter: vm1, readyAfter: 1s, owner: node1}
  - {name: vm7, priority: low, liveMigratable: false, readyAfter: 2s, owner: node3}
  - {name: vm8, memory: 3GiB, owner: node2}
  - {name: vm9, readyAfter: 1s, owner: node4}
  - {name: vm10, memory: 3GiB, priority: low, liveMigratable: false, startAfter: vm2, readyAfter: 1s, owner: node5}
  - {name: vm11, readyAfter: 3s, owner: node1}
timeline:
  - {at: 5.42945689s, process: {node: node3, action: freeze}}
  - {at: 6.284752629s, process: {node: node3, action: thaw}}
  - {at: 15.488751193s, device: {node: node3, mood: silent}, network: {node: node3, up: false}}
  - {at: 17.942173646s, process: {node: node3, action: freeze}}
  - {at: 20.68412744s, device: {node: node3, mood: well}, network: {node: node3, up: true}}
  - {at: 24.940189449s, process: {node: node2, action: freeze}}
  - {at: 27.985031061s, process: {node: node3, action: freeze}}
  - {at: 31.22572484s, process: {node: node3, action: thaw}}
  - {at: 35.544562471s, process: {node: node4, action: freeze}}
  - {at: 45.055392039s, process: {node: node2, action: thaw}}
  - {at: 48.87231581s, process: {node: node3, action: thaw}}
  - {at: 57.047419988s, device: {node: node4, mood: silent}}
  - {at: 65.621746815s, process: {node: node4, action: thaw}}
  - {at: 78.218105527s, device: {node: node4, mood: well}}
  - {at: 90.865506047s, process: {node: node3, action: freeze}}
  - {at: 94.266610362s, device: {node: node4, mood: deaf}, network: {node: node4, up: false}}
  - {at: 96.161115622s, process: {node: node3, action: thaw}}
  - {at: 100.734096067s, device: {node: node2, mood: deaf}}
  - {at: 105.44284344s, device: {node: node3, mood: vague}, network: {node: node3, up: false}}
  - {at: 106.25457957s, device: {node: node3, mood: well}, network: {node: node3, up: true}}
  - {at: 106.955434376s, process: {node: node3, action: freeze}}
  - {at: 108.795549757s, device: {node: node4, mood: silent}}
  - {at: 108.975201547s, process: {node: node4, action: freeze}}
  - {at: 113.359530658s, process: {node: node4, action: thaw}}
  - {at: 120.028364488s, device: {node: node4, mood: well}, network: {node: node4, up: true}}
  - {at: 124.385656759s, device: {node: node4, mood: slow}, network: {node: node4, up: false}}
  - {at: 130.008664002s, device: {node: node4, mood: well}, network: {node: node4, up: true}}
  - {at: 132.491077869s, process: {node: node3, action: thaw}}
  - {at: 132.752246914s, process: {node: node2, action: freeze}}
  - {at: 133.019131563s, device: {node: node2, mood: well}}
  - {at: 136.239571941s, device: {node: node4, mood: well}}
  - {at: 140.004031154s, process: {node: node2, action: freeze}}
  - {at: 141.302936954s, process: {node: node2, action: thaw}}
  - {at: 147.564364438s, device: {node: node3, mood: deaf}, network: {node: node3, up: false}}
  - {at: 151.687258695s, device: {node: node2, mood: vague}, network: {node: node2, up: false}}
  - {at: 151.854311501s, device: {node: node3, mood: well}, network: {node: node3, up: true}}
  - {at: 157.462006556s, device: {node: node2, mood: well}, network: {node: node2, up: true}}
  - {at: 161.981496269s, process: {node: node2, action: thaw}}
  - {at: 162.399985527s, process: {node: node3, action: freeze}}
  - {at: 167.889985977s, process: {node: node3, action: thaw}}
  - {at: 180.158965725s, device: {node: node2, mood: deaf}}
  - {at: 184.916385299s, process: {node: node4, action: freeze}}
  - {at: 190.095096516s, process: {node: node4, action: freeze}}
  - {at: 195.194948605s, process: {node: node4, action: thaw}}
  - {at: 205.915376699s, process: {node: node4, action: thaw}}
  - {at: 215.989010251s, device: {node: node2, mood: well}}
repairAt: 235s
