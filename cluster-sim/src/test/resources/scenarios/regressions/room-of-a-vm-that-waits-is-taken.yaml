# A VM is not called safe in room that a more important one takes, because another waits for its dependency.
name: room-of-a-vm-that-waits-is-taken
seed: 430755
nodes:
  - {name: node1, memory: 8GiB}
  - {name: node2, memory: 8GiB}
  - {name: node3, memory: 8GiB, witness: true}
servers: 3
driftPpm: 400
registrations: false
atomicSwitchOver: false
secondNetwork: false
settings: {lease.duration: 12s250ms, failover.quarantineAfter: 0, failover.quarantineDuration: 1m}
vms:
  - {name: vm1, memory: 2GiB, readyAfter: 4s, owner: node1}
  - {name: vm2, memory: 1GiB, priority: low, readyAfter: 4s, owner: node2}
  - {name: vm3, memory: 2GiB, priority: high, startAfter: vm1, readyAfter: 2s, owner: node2}
  - {name: vm4, memory: 1GiB, readyAfter: 1s, owner: node1}
  - {name: vm5, memory: 2GiB, priority: low, owner: node1}
  - {name: vm6, memory: 3GiB, priority: high, liveMigratable: false, readyAfter: 1s, owner: node2}
  - {name: vm7, memory: 2GiB, priority: low, liveMigratable: false, startAfter: vm5, readyAfter: 1s, owner: node1}
faultRates: {loss: 0.11301821270268961, doubling: 0.040723356800281746, delay: 0.08799862587850603, delayBy: 0.117499361s}
timeline:
  - {at: 10s, power: {node: node1, on: false}}
  - {at: 605.014001506s, coordinationLink: {node: node3, up: false}}
  - {at: 605.789909102s, coordinationLink: {node: node3, up: true}}
  - {at: 607.729888533s, coordinationLink: {node: node2, up: false}}
  - {at: 609.436291064s, process: {node: node2, action: stop}}
  - {at: 611.874187951s, process: {node: node2, action: restart}}
  - {at: 617.897208364s, migrate: {vm: vm6, to: node3, type: restart}}
  - {at: 619.187091619s, cancel: {vm: vm6}}
  - {at: 632.809201391s, config: {health.restartAfter: 0s}}
  - {at: 632.809201391s, probe: {node: node2, level: fatal}}
  - {at: 635.733483884s, probe: {node: node2, level: healthy}}
  - {at: 638.027557037s, coordinationLink: {node: node2, up: true}}
  - {at: 644.960456299s, coordinationLink: {node: node1, up: false}}
  - {at: 645.150691309s, migrate: {vm: vm1, to: node2}}
  - {at: 645.621190668s, coordinationLink: {node: node1, up: true}}
  - {at: 647.008370285s, coordinationLink: {node: node1, up: false}}
  - {at: 651.418196938s, config: {health.restartAfter: 4s}}
  - {at: 651.418196938s, probe: {node: node3, level: fatal}}
  - {at: 651.951760297s, coordinationLink: {node: node1, up: false}}
  - {at: 656.447211072s, probe: {node: node3, level: healthy}}
  - {at: 660.553782066s, process: {node: node2, action: restart}}
  - {at: 660.683307746s, coordinationLink: {node: node1, up: true}}
  - {at: 668.330437698s, migrate: {vm: vm2}}
  - {at: 672.635830192s, config: {health.restartAfter: 0s}}
  - {at: 672.635830192s, probe: {node: node3, level: critical}}
  - {at: 674.902853115s, probe: {node: node3, level: healthy}}
  - {at: 685.574348892s, coordinationLink: {node: node1, up: true}}
  - {at: 688.848987697s, process: {node: node2, action: restart}}
  - {at: 690.57219181s, process: {node: node1, action: restart}}
  - {at: 694.457992336s, coordinationLink: {node: node2, up: false}}
  - {at: 694.742567386s, partition: {groups: [[node2, node3], [node1]]}}
  - {at: 695.212652512s, heal: {}}
  - {at: 695.385994193s, coordinationLink: {node: node2, up: true}}
  - {at: 697.570968214s, process: {node: node2, action: stop}}
  - {at: 697.989296406s, process: {node: node2, action: restart}}
  - {at: 699.979182281s, process: {node: node3, action: restart}}
  - {at: 708.633076985s, process: {node: node3, action: restart}}
  - {at: 713.190020588s, partition: {groups: [[node1], [node2, node3]]}}
  - {at: 714.203507722s, partition: {groups: [[node3], [node1, node2]]}}
  - {at: 719.796502565s, migrate: {vm: vm6}}
repairAt: 722s
