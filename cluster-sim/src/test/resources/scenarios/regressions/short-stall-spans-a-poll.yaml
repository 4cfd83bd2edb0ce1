# An agent stalls for less than a blip during a poll. It does not take its hypervisor for slow, and pauses nothing.
name: short-stall-spans-a-poll
seed: 490171
nodes:
  - {name: node1, memory: 4GiB}
  - {name: node2, memory: 4GiB}
  - {name: node3, memory: 4GiB}
  - {name: node4, memory: 4GiB}
  - {name: node5, memory: 4GiB}
  - {name: node6, memory: 4GiB}
  - {name: node7, memory: 4GiB}
servers: 5
driftPpm: 400
registrations: true
atomicSwitchOver: true
secondNetwork: false
featureLevel: 6
settings: {failover.startsPerNode: 1, failover.quarantineDuration: 1m}
vms:
  - {name: vm1, memory: 2GiB, priority: high, owner: node1}
  - {name: vm2, readyAfter: 3s, owner: node2}
  - {name: vm3, memory: 3GiB, startAfter: vm2, readyAfter: 2s, owner: node3}
faultRates: {loss: 0.19167291505282566, doubling: 0.0032277007746328136, delay: 0.18203262814142596, delayBy: 3.98599751s}
timeline:
  - {at: 1s, fileServer: {keeps: 36s}}
  - {at: 18.567449952s, ambush: {when: migrating, then: [{at: 0s, coordinationLink: {node: node4, up: false}}, {at: 0.127256126s, power: {node: node3, on: false}}, {at: 13.475608394s, coordinationLink: {node: node4, up: true}}, {at: 28.149822208s, power: {node: node3, on: true}}]}}
  - {at: 18.568449952s, migrate: {vm: vm3, to: node4}}
  - {at: 27.669034954s, ambush: {when: arrived, then: [{at: 0s, coordinationLink: {node: node1, up: false}}, {at: 0.030138339s, power: {node: node5, on: false}}, {at: 10.410148823s, coordinationLink: {node: node1, up: true}}, {at: 35.334217513s, power: {node: node5, on: true}}]}}
  - {at: 27.670034954s, migrate: {vm: vm3, to: node1}}
  - {at: 40.168652499s, drain: {node: node3, force: true}}
  - {at: 43.361438597s, coordinationLink: {node: node7, up: false}}
  - {at: 48.587682711s, coordinationLink: {node: node7, up: true}}
  - {at: 50.348307295s, coordinationLink: {node: node6, up: false}}
  - {at: 53.111453842s, resume: {node: node3, failback: immediate}}
  - {at: 53.870649402s, drain: {node: node6}}
  - {at: 54.258617784s, drain: {node: node4}}
  - {at: 54.493587098s, resume: {node: node4, failback: immediate}}
  - {at: 55.516217819s, resume: {node: node6, failback: none}}
  - {at: 56.138766002s, drain: {node: node2}}
  - {at: 57.537029615s, ambush: {when: fencing, then: [{at: 0.008012946s, freezeBeforeCall: {node: node2, for: 0.588262194s}}]}}
  - {at: 60.267008957s, resume: {node: node2}}
  - {at: 68.028135702s, coordinationLink: {node: node3, up: false}}
  - {at: 70.691264329s, coordinationLink: {node: node3, up: true}}
  - {at: 87.758708134s, drain: {node: node7, deadline: 14s}}
  - {at: 88.579471445s, coordinationLink: {node: node6, up: true}}
  - {at: 95.985776075s, resume: {node: node7, failback: immediate}}
  - {at: 97.590563705s, ambush: {when: executes, then: [{at: 0.463080808s, freezeBeforeCheck: {node: node3, for: 30.082145904s}}]}}
  - {at: 100.266453181s, coordinationLink: {node: node7, up: false}}
  - {at: 102.232488472s, coordinationLink: {node: node7, up: true}}
  - {at: 118.755191093s, coordinationLink: {node: node7, up: false}}
  - {at: 124.319372619s, coordinationLink: {node: node7, up: true}}
  - {at: 139.580231563s, drain: {node: node7, force: true}}
  - {at: 139.91567024s, coordinationLink: {node: node2, up: false}}
  - {at: 145.205764879s, coordinationLink: {node: node2, up: true}}
  - {at: 146.288134934s, resume: {node: node7}}
  - {at: 147.909648482s, evacuate: {node: node3}}
  - {at: 149.476539977s, ambush: {when: voters, then: [{at: 0.010535491s, process: {node: node6, action: freeze}}, {at: 3.488804009s, process: {node: node6, action: thaw}}]}}
  - {at: 154.084148992s, ambush: {when: fencing, then: [{at: 0.13738708s, expireSession: {node: node6}}]}}
  - {at: 163.41259899s, drain: {node: node4}}
  - {at: 168.790366208s, ambush: {when: assigned, then: [{at: 0.015416568s, expireSession: {node: node2}}, {at: 0.008101756s, freezeBeforeCheck: {node: node1, for: 19.109310408s}}]}}
  - {at: 168.846627382s, resume: {node: node4, failback: immediate}}
  - {at: 172.625231086s, ambush: {when: voters, then: [{at: 0.002863939s, leaderChange: {}}, {at: 0.013715937s, process: {node: node7, action: kill}}, {at: 5.529824519s, process: {node: node7, action: restart}}]}}
  - {at: 174.810865586s, coordinationLink: {node: node3, up: false}}
  - {at: 176.521363283s, ambush: {when: paused, then: [{at: 0.014198709s, power: {node: node7, on: false}}, {at: 41.787918536s, power: {node: node7, on: true}}]}}
  - {at: 181.403219041s, ambush: {when: arrived, then: [{at: 0s, coordinationLink: {node: node7, up: false}}, {at: 0.10829933s, power: {node: node1, on: false}}, {at: 9.301744837s, coordinationLink: {node: node7, up: true}}, {at: 31.153790059s, power: {node: node1, on: true}}]}}
  - {at: 181.404219041s, migrate: {vm: vm3, to: node7}}
  - {at: 183.794903021s, coordinationLink: {node: node3, up: true}}
  - {at: 186.714903147s, ambush: {when: migrating, then: [{at: 0s, coordinationLink: {node: node4, up: false}}, {at: 0.288778198s, power: {node: node7, on: false}}, {at: 10.922280438s, coordinationLink: {node: node4, up: true}}, {at: 34.500103919s, power: {node: node7, on: true}}]}}
  - {at: 186.715903147s, migrate: {vm: vm2, to: node4}}
  - {at: 192.81892216s, ambush: {when: voters, then: [{at: 0.008105147s, process: {node: node2, action: restart}}, {at: 0.008105147s, process: {node: node3, action: restart}}, {at: 0.008105147s, process: {node: node4, action: restart}}, {at: 0.008105147s, process: {node: node5, action: restart}}, {at: 0.008105147s, process: {node: node6, action: restart}}, {at: 0.008105147s, process: {node: node7, action: restart}}]}}
repairAt: 241s
