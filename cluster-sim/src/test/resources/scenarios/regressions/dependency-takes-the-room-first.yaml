# A VM is not called safe in room that goes to the dependency of a more important one.
name: dependency-takes-the-room-first
seed: 490614
nodes:
  - {name: node1, memory: 13GiB}
  - {name: node2, memory: 13GiB}
  - {name: node3, memory: 13GiB, witness: true}
servers: 3
driftPpm: 400
registrations: false
atomicSwitchOver: false
secondNetwork: false
settings: {lease.duration: 3500ms, failover.quarantineAfter: 0, failover.quarantineDuration: 1m, placement.link: 1GiB}
vms:
  - {name: vm1, memory: 2GiB, owner: node1}
  - {name: vm2, liveMigratable: false, readyAfter: 4s, owner: node2}
  - {name: vm3, memory: 3GiB, priority: low, liveMigratable: false, readyAfter: 4s, owner: node1}
  - {name: vm4, memory: 2GiB, priority: high, startAfter: vm2, readyAfter: 2s, owner: node2}
  - {name: vm5, priority: high, liveMigratable: false, readyAfter: 3s, owner: node1, state: off}
  - {name: vm6, memory: 1GiB, priority: low, liveMigratable: false, readyAfter: 4s, owner: node2}
  - {name: vm7, memory: 3GiB, priority: high, readyAfter: 4s, owner: node2}
  - {name: vm8, memory: 3GiB, owner: node1}
timeline:
  - {at: 10s, power: {node: node1, on: false}}
  - {at: 605.012217332s, power: {node: node1, on: false}}
  - {at: 608.955686302s, power: {node: node1, on: false}}
  - {at: 610.290747861s, power: {node: node1, on: true}}
  - {at: 612.562594036s, power: {node: node1, on: true}}
  - {at: 633.511310501s, reboot: {node: node3}}
  - {at: 637.171021846s, network: {node: node2, up: false}}
  - {at: 640.000216859s, power: {node: node1, on: false}}
  - {at: 641.701243005s, power: {node: node1, on: true}}
  - {at: 644.280149381s, power: {node: node1, on: false}}
  - {at: 649.387725479s, network: {node: node2, up: true}}
  - {at: 661.26623433s, coordinationLink: {node: node3, up: false}}
  - {at: 664.892114329s, coordinationLink: {node: node1, up: false}}
  - {at: 666.702469621s, coordinationLink: {node: node1, up: false}}
  - {at: 669.308814702s, coordinationLink: {node: node1, up: true}}
  - {at: 670.835259498s, network: {node: node1, up: false}}
  - {at: 675.190014783s, network: {node: node1, up: true}}
  - {at: 680.270048007s, partition: {groups: [[node3], [node1, node2]]}}
  - {at: 683.09819301s, power: {node: node2, on: false}}
  - {at: 683.483561542s, coordinationLink: {node: node1, up: false}}
  - {at: 684.134843364s, power: {node: node2, on: true}}
  - {at: 684.653549667s, power: {node: node1, on: true}}
  - {at: 685.318479962s, coordinationLink: {node: node3, up: true}}
  - {at: 685.581921794s, heal: {}}
  - {at: 687.850984003s, partition: {groups: [[node1, node3], [node2]]}}
  - {at: 693.163707751s, heal: {}}
  - {at: 693.57084827s, coordinationLink: {node: node1, up: true}}
  - {at: 694.765345688s, coordinationLink: {node: node1, up: true}}
  - {at: 698.789588656s, network: {node: node3, up: false}}
  - {at: 737.862700248s, network: {node: node3, up: true}}
repairAt: 758s
