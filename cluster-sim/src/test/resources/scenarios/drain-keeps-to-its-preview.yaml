# With this seed, the last request is a drain. Choosing hosts anew in each round would send VMs elsewhere.
name: a drain keeps to its preview
seed: 2
nodes: {count: 3}
vms:
  - {name: vm1, memory: 1GiB, owner: node2}
  - {name: vm2, memory: 1GiB, owner: node2}
  - {name: vm3, memory: 6GiB, owner: node2}
  - {name: vm4, memory: 6GiB, owner: node1}
  - {name: vm5, memory: 1GiB, owner: node2}
  - {name: vm6, memory: 1GiB, owner: node2}
  - {name: vm7, memory: 6GiB, owner: node3}
  - {name: vm8, memory: 1GiB, owner: node3}
  - {name: vm9, memory: 6GiB, owner: node2}
  - {name: vm10, memory: 2GiB, owner: node3}
  - {name: vm11, memory: 1GiB, owner: node2}
  - {name: vm12, memory: 1GiB, owner: node1}
  - {name: vm13, memory: 1GiB, owner: node3}
  - {name: vm14, memory: 1GiB, owner: node2}
  - {name: vm15, memory: 2GiB, owner: node2}
  - {name: vm16, memory: 1GiB, owner: node3}
  - {name: vm17, memory: 2GiB, owner: node2}
  - {name: vm18, memory: 6GiB, owner: node3}
  - {name: vm19, memory: 2GiB, owner: node2}
  - {name: vm20, memory: 2GiB, owner: node3}
repairAt: 10s
