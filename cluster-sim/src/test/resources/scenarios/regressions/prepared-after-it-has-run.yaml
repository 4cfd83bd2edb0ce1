# A late call prepares a copy on the target after the guest has run there, so the source must not resume its own.
name: prepared-after-it-has-run
seed: 1002056
nodes:
  - {name: node1}
  - {name: node2}
  - {name: node3}
  - {name: node4}
servers: 3
driftPpm: 400
registrations: false
atomicSwitchOver: false
secondNetwork: false
featureLevel: 1
settings: {failover.quarantineAfter: 0, failover.quarantineDuration: 1m}
vms:
  - {name: vm1, memory: 2GiB, maxRestarts: 15, maxRelocates: 15, owner: node1}
  - {name: vm2, memory: 2GiB, maxRestarts: 15, maxRelocates: 15, owner: node4}
  - {name: vm3, maxRestarts: 15, maxRelocates: 15, owner: node1}
  - {name: vm4, memory: 2GiB, maxRestarts: 15, maxRelocates: 15, owner: node4}
  - {name: vm5, memory: 2GiB, maxRestarts: 15, maxRelocates: 15, owner: node4}
  - {name: vm6, memory: 2GiB, maxRestarts: 15, maxRelocates: 15, owner: node1, state: off}
  - {name: vm7, maxRestarts: 15, maxRelocates: 15, owner: node3}
  - {name: vm8, memory: 1GiB, maxRestarts: 15, maxRelocates: 15, owner: node1}
faultRates: {callFailure: 0.1403917773302212, callHang: 0.06337194610459343, hangFor: 20.552730377s}
timeline:
  - {at: 15.597298232s, link: {from: node2, to: node3, up: false}}
  - {at: 19.356637083s, link: {from: node2, to: node3, up: true}}
  - {at: 22.312955214s, power: {node: node1, on: false}}
  - {at: 29.012446605s, drain: {node: node4, deadline: 5s, force: true}}
  - {at: 32.445623236s, server: {number: 4, up: false}}
  - {at: 33.684511645s, resume: {node: node4, failback: none}}
  - {at: 33.708912325s, server: {number: 4, up: true}}
  - {at: 35.400699785s, server: {number: 5, up: false}}
  - {at: 37.641931688s, ambush: {when: paused, then: [{at: 0.012220314s, leaderChange: {}}, {at: 1.40185585s, network: {node: node3, up: false}}, {at: 2.637276769s, network: {node: node3, up: true}}, {at: 1.368248131s, coordinationLink: {node: node4, up: false}}, {at: 8.389610984s, coordinationLink: {node: node4, up: true}}]}}
  - {at: 42.794746471s, power: {node: node1, on: true}}
  - {at: 50.994598855s, process: {node: node1, action: restart}}
  - {at: 51.974409473s, power: {node: node4, on: false}}
  - {at: 56.977378382s, power: {node: node4, on: true}}
  - {at: 60.241495337s, slowDisk: {node: node1, by: 3.986899977s}}
  - {at: 60.241495337s, slowDisk: {node: node2, by: 3.986899977s}}
  - {at: 60.241495337s, slowDisk: {node: node3, by: 3.986899977s}}
  - {at: 80.095134122s, server: {number: 5, up: true}}
  - {at: 80.677498143s, stop: {vm: vm5, off: true}}
  - {at: 83.95430487s, ambush: {when: assigned, then: [{at: 1.011036549s, coordinationLink: {node: node3, up: false}}, {at: 3.144829888s, coordinationLink: {node: node3, up: true}}]}}
  - {at: 86.099514423s, start: {vm: vm5}}
  - {at: 95.688827339s, ambush: {when: epoch, then: [{at: 0.006385333s, hangNextCall: {node: node2, for: 40.956965055s}}, {at: 0.019272533s, process: {node: node1, action: restart}}, {at: 0.019272533s, process: {node: node2, action: restart}}]}}
  - {at: 107.944765452s, power: {node: node4, on: false}}
  - {at: 108.663413598s, power: {node: node4, on: true}}
  - {at: 113.111865128s, coordinationLink: {node: node1, up: false}}
  - {at: 114.457881275s, slowToStop: {node: node2, pause: 1.994639676s, turnOff: 2.362516945s}}
  - {at: 115.300874602s, server: {number: 5, up: false}}
  - {at: 116.692232982s, coordinationLink: {node: node1, up: true}}
  - {at: 116.935241139s, stop: {vm: vm4, off: true}}
  - {at: 119.74678642s, server: {number: 4, up: false}}
  - {at: 127.827087792s, slowDisk: {node: node1}}
  - {at: 127.827087792s, slowDisk: {node: node2}}
  - {at: 127.827087792s, slowDisk: {node: node3}}
  - {at: 132.222713252s, slowDisk: {node: node2, by: 4.831804411s}}
  - {at: 132.222713252s, slowDisk: {node: node4, by: 4.831804411s}}
  - {at: 133.427197292s, slowDisk: {node: node2}}
  - {at: 133.427197292s, slowDisk: {node: node4}}
  - {at: 141.641730865s, stop: {vm: vm1}}
  - {at: 143.019807593s, stop: {vm: vm1}}
  - {at: 148.482070413s, server: {number: 5, up: true}}
  - {at: 150.829239806s, drain: {node: node3}}
  - {at: 154.428907052s, start: {vm: vm4}}
  - {at: 155.602981345s, server: {number: 4, up: true}}
  - {at: 164.823712693s, start: {vm: vm1}}
  - {at: 169.856771709s, drain: {node: node2, force: true}}
  - {at: 170.564955575s, ambush: {when: fenced, then: [{at: 0.653167344s, process: {node: node1, action: kill}}, {at: 1.858956801s, process: {node: node1, action: restart}}, {at: 0.281207925s, hangNextCall: {node: node2, for: 44.204179793s}}]}}
  - {at: 171.662755579s, resume: {node: node2, failback: none}}
  - {at: 172.670673399s, link: {from: node2, to: node1, up: false}}
  - {at: 175.986546746s, start: {vm: vm1}}
  - {at: 177.957699203s, link: {from: node2, to: node1, up: false}}
  - {at: 180.261055114s, slowDisk: {node: node1, by: 4.148020533s}}
  - {at: 180.261055114s, slowDisk: {node: node2, by: 4.148020533s}}
  - {at: 180.261055114s, slowDisk: {node: node3, by: 4.148020533s}}
  - {at: 181.755088867s, link: {from: node2, to: node1, up: true}}
  - {at: 182.010925898s, resume: {node: node3, failback: immediate}}
  - {at: 190.880368574s, link: {from: node2, to: node3, up: false}}
  - {at: 191.516874862s, ambush: {when: arrived, then: [{at: 0.004756041s, process: {node: node1, action: restart}}, {at: 0.004756041s, process: {node: node2, action: restart}}, {at: 0.004756041s, process: {node: node3, action: restart}}]}}
  - {at: 193.561965886s, drain: {node: node1}}
  - {at: 196.743469813s, resume: {node: node1, failback: immediate}}
  - {at: 217.662124848s, link: {from: node2, to: node1, up: true}}
  - {at: 219.714761942s, link: {from: node2, to: node3, up: true}}
repairAt: 234s
