# node2's join is stored, and it loses ZooKeeper for 42 s before the answer. It renews as its last incarnation.
name: zookeeper is lost during a join
seed: 521084
nodes:
  - {name: node1}
  - {name: node2}
  - {name: node3}
  - {name: node4}
  - {name: node5}
  - {name: node6}
  - {name: node7}
  - {name: node8}
  - {name: node9}
servers: 5
driftPpm: 400
registrations: false
atomicSwitchOver: false
secondNetwork: false
featureLevel: 6
settings: {failover.startsPerNode: 1, failover.quarantineDuration: 1m}
vms:
  - {name: vm1, liveMigratable: false, owner: node5}
  - {name: vm2, memory: 3GiB, owner: node9}
  - {name: vm3, owner: node5}
  - {name: vm4, memory: 2GiB, owner: node9}
  - {name: vm5, memory: 1GiB, owner: node8}
  - {name: vm6, owner: node3}
  - {name: vm7, memory: 2GiB, owner: node7}
  - {name: vm8, owner: node8}
  - {name: vm9, memory: 3GiB, owner: node6}
  - {name: vm10, memory: 1GiB, owner: node2}
  - {name: vm11, owner: node9}
  - {name: vm12, memory: 1GiB, owner: node3}
  - {name: vm13, memory: 1GiB, owner: node7}
  - {name: vm14, owner: node7, state: off}
  - {name: vm15, memory: 2GiB, owner: node5}
  - {name: vm16, memory: 1GiB, owner: node9}
  - {name: vm17, memory: 1GiB, owner: node8}
  - {name: vm18, liveMigratable: false, owner: node2}
timeline:
  - {at: 13.484207824s, coordinationLink: {node: node4, up: false}}
  - {at: 14.161303227s, process: {node: node1, action: restart}}
  - {at: 14.161303227s, process: {node: node2, action: restart}}
  - {at: 14.161303227s, process: {node: node4, action: restart}}
  - {at: 14.161303227s, process: {node: node5, action: restart}}
  - {at: 14.161303227s, process: {node: node7, action: restart}}
  - {at: 14.161303227s, process: {node: node9, action: restart}}
  - {at: 17.467991714s, coordinationLink: {node: node4, up: true}}
  - {at: 26.771796999s, coordinationLink: {node: node4, up: false}}
  - {at: 28.701079475s, coordinationLink: {node: node5, up: false}}
  - {at: 29.326280784s, coordinationLink: {node: node5, up: false}}
  - {at: 30.458344128s, coordinationLink: {node: node5, up: true}}
  - {at: 31.978892189s, coordinationLink: {node: node4, up: true}}
  - {at: 34.323231007s, coordinationLink: {node: node5, up: true}}
  - {at: 34.409476499s, coordinationLink: {node: node8, up: false}}
  - {at: 34.98409826s, coordinationLink: {node: node6, up: false}}
  - {at: 38.270325504s, coordinationLink: {node: node6, up: true}}
  - {at: 38.301982798s, coordinationLink: {node: node8, up: true}}
  - {at: 38.307328043s, process: {node: node2, action: restart}}
  - {at: 38.307328043s, process: {node: node4, action: restart}}
  - {at: 38.307328043s, process: {node: node5, action: restart}}
  - {at: 38.307328043s, process: {node: node6, action: restart}}
  - {at: 38.307328043s, process: {node: node7, action: restart}}
  - {at: 38.307328043s, process: {node: node8, action: restart}}
  - {at: 38.805691238s, coordinationLink: {node: node7, up: false}}
  - {at: 39.52497406s, coordinationLink: {node: node7, up: true}}
  - {at: 39.533026625s, process: {node: node1, action: restart}}
  - {at: 39.533026625s, process: {node: node2, action: restart}}
  - {at: 39.533026625s, process: {node: node8, action: restart}}
  - {at: 39.533026625s, process: {node: node9, action: restart}}
  - {at: 46.137418067s, process: {node: node2, action: restart}}
  - {at: 46.137418067s, process: {node: node3, action: restart}}
  - {at: 46.137418067s, process: {node: node4, action: restart}}
  - {at: 46.137418067s, process: {node: node5, action: restart}}
  - {at: 46.137418067s, process: {node: node7, action: restart}}
  - {at: 46.137418067s, process: {node: node8, action: restart}}
  - {at: 46.137418067s, process: {node: node9, action: restart}}
  - {at: 49.702483688s, coordinationLink: {node: node9, up: false}}
  - {at: 56.188999029s, process: {node: node2, action: restart}}
  - {at: 56.188999029s, process: {node: node3, action: restart}}
  - {at: 56.188999029s, process: {node: node4, action: restart}}
  - {at: 56.188999029s, process: {node: node5, action: restart}}
  - {at: 56.188999029s, process: {node: node6, action: restart}}
  - {at: 56.188999029s, process: {node: node7, action: restart}}
  - {at: 56.188999029s, process: {node: node8, action: restart}}
  - {at: 56.188999029s, process: {node: node9, action: restart}}
  - {at: 56.631803661s, process: {node: node1, action: restart}}
  - {at: 56.631803661s, process: {node: node2, action: restart}}
  - {at: 56.631803661s, process: {node: node4, action: restart}}
  - {at: 56.631803661s, process: {node: node5, action: restart}}
  - {at: 56.631803661s, process: {node: node7, action: restart}}
  - {at: 56.631803661s, process: {node: node9, action: restart}}
  - {at: 58.614181951s, process: {node: node2, action: restart}}
  - {at: 58.614181951s, process: {node: node3, action: restart}}
  - {at: 58.614181951s, process: {node: node4, action: restart}}
  - {at: 58.614181951s, process: {node: node5, action: restart}}
  - {at: 58.614181951s, process: {node: node6, action: restart}}
  - {at: 58.614181951s, process: {node: node8, action: restart}}
  - {at: 58.614181951s, process: {node: node9, action: restart}}
  - {at: 58.744856064s, coordinationLink: {node: node2, up: false}}
  - {at: 62.396462988s, process: {node: node4, action: restart}}
  - {at: 62.396462988s, process: {node: node5, action: restart}}
  - {at: 62.396462988s, process: {node: node7, action: restart}}
  - {at: 63.216926134s, process: {node: node1, action: restart}}
  - {at: 63.216926134s, process: {node: node2, action: restart}}
  - {at: 63.216926134s, process: {node: node4, action: restart}}
  - {at: 63.216926134s, process: {node: node8, action: restart}}
  - {at: 83.261441682s, coordinationLink: {node: node9, up: true}}
  - {at: 87.910787806s, coordinationLink: {node: node4, up: false}}
  - {at: 89.844504126s, coordinationLink: {node: node4, up: true}}
  - {at: 101.066312862s, coordinationLink: {node: node2, up: true}}
  - {at: 101.56094996s, process: {node: node1, action: restart}}
  - {at: 101.56094996s, process: {node: node4, action: restart}}
  - {at: 101.56094996s, process: {node: node5, action: restart}}
  - {at: 101.56094996s, process: {node: node6, action: restart}}
  - {at: 101.56094996s, process: {node: node7, action: restart}}
  - {at: 101.56094996s, process: {node: node8, action: restart}}
  - {at: 101.56094996s, process: {node: node9, action: restart}}
  - {at: 109.419228381s, process: {node: node1, action: restart}}
  - {at: 109.419228381s, process: {node: node3, action: restart}}
  - {at: 109.419228381s, process: {node: node5, action: restart}}
  - {at: 109.419228381s, process: {node: node7, action: restart}}
  - {at: 109.419228381s, process: {node: node8, action: restart}}
  - {at: 109.419228381s, process: {node: node9, action: restart}}
  - {at: 111.386248198s, coordinationLink: {node: node8, up: false}}
  - {at: 119.584629535s, coordinationLink: {node: node7, up: false}}
  - {at: 120.654591187s, coordinationLink: {node: node9, up: false}}
  - {at: 122.523970214s, coordinationLink: {node: node9, up: true}}
  - {at: 134.566858579s, coordinationLink: {node: node8, up: true}}
  - {at: 135.009967066s, process: {node: node2, action: restart}}
  - {at: 135.009967066s, process: {node: node4, action: restart}}
  - {at: 135.009967066s, process: {node: node6, action: restart}}
  - {at: 135.009967066s, process: {node: node9, action: restart}}
  - {at: 138.861833316s, coordinationLink: {node: node3, up: false}}
  - {at: 144.123092328s, coordinationLink: {node: node3, up: true}}
  - {at: 163.137780743s, coordinationLink: {node: node7, up: true}}
  - {at: 164.984880025s, coordinationLink: {node: node2, up: false}}
  - {at: 167.173810189s, coordinationLink: {node: node2, up: true}}
repairAt: 226s
