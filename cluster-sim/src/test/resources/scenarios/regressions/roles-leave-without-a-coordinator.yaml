# node4 shuts down while there is no coordinator, and Windows live migrates its roles.
name: roles that left unwatched are not said to have restarted
seed: 7924835
nodes:
  - {name: node1, fencing: device}
  - {name: node2, fencing: device}
  - {name: node3, fencing: device}
  - {name: node4}
servers: 3
driftPpm: 400
registrations: true
atomicSwitchOver: true
secondNetwork: false
vms:
  - {name: vm1, memory: 2GiB, owner: node3, state: off}
  - {name: vm2, memory: 2GiB, owner: node3}
  - {name: vm3, memory: 3GiB, owner: node3}
  - {name: vm4, memory: 3GiB, owner: node3}
windowsCluster: {nodes: [node1, node2, node3, node4], witness: false, storage: azure-local, storageRepair: 99s, roles: [{name: role1, owner: node1, memory: 1GiB}, {name: role2, owner: node3, memory: 1GiB, monitored: true}, {name: role3, owner: node3, memory: 1GiB}, {name: role4, owner: node3, memory: 1GiB}, {name: role5, owner: node4, memory: 1GiB}, {name: role6, owner: node4, memory: 1GiB}, {name: role7, owner: node3, memory: 1GiB, monitored: true}, {name: role8, owner: node1, memory: 1GiB}]}
faultRates: {lag: 0.49925601309751005, lagBy: 0.545938353s, refusal: 0.023801007120961316}
faults:
  - {vm: vm2, stopFails: 1, onlyOn: [node1]}
timeline:
  - {at: 1s, fileServer: {keeps: 7200s, closes: true, reopens: true}}
  - {at: 7.737844801s, device: {node: node3, mood: silent}}
  - {at: 8.850580642s, listGuests: {node: node2, extent: some}}
  - {at: 8.901054481s, secondNetwork: {node: node1, up: false}}
  - {at: 11.059584703s, shutdown: {node: node1}}
  - {at: 11.503654963s, network: {node: node1, up: false}}
  - {at: 12.784064972s, vote: {node: node1, voter: false}}
  - {at: 13.449759591s, listGuests: {node: node2, extent: all}}
  - {at: 14.203526764s, reboot: {node: node4}}
  - {at: 15.818640762s, network: {node: node1, up: true}}
  - {at: 17.511444382s, removeNode: {node: node1}}
  - {at: 17.703370492s, process: {node: node4, action: kill}}
  - {at: 17.849465072s, device: {node: node2, mood: deaf}}
  - {at: 18.036426223s, virtualDisk: {state: inaccessible}}
  - {at: 19.362200059s, process: {node: node2, action: restart}}
  - {at: 19.468753032s, power: {node: node1, on: false}}
  - {at: 21.94387485s, removeNode: {node: node1}}
  - {at: 22.428147208s, vote: {node: node1, voter: true}}
  - {at: 24.062589619s, vote: {node: node4, voter: true}}
  - {at: 25.261551408s, storageMaintenance: {node: node1, on: true}}
  - {at: 26.830312988s, device: {node: node3, mood: well}}
  - {at: 27.633210625s, process: {node: node4, action: restart}}
  - {at: 28.742282247s, removeNode: {node: node1}}
  - {at: 30.170845956s, removeNode: {node: node1}}
  - {at: 30.965665819s, drain: {node: node3, force: true}}
  - {at: 31.233017326s, resume: {node: node3, failback: immediate}}
  - {at: 32.379488298s, power: {node: node1, on: true}}
  - {at: 33.814313783s, secondNetwork: {node: node1, up: true}}
  - {at: 33.966363191s, link: {from: node4, to: node1, up: false}}
  - {at: 34.106307683s, partition: {groups: [[node1, node3], [node2, node4]]}}
  - {at: 34.903804463s, heal: {}}
  - {at: 35.58063994s, storage: {node: node1, up: false}}
  - {at: 35.617271395s, link: {from: node4, to: node1, up: true}}
  - {at: 37.810639931s, removeNode: {node: node1}}
  - {at: 37.931610199s, link: {from: node4, to: node2, up: false}}
  - {at: 39.475257941s, storage: {node: node1, up: true}}
  - {at: 41.055746776s, device: {node: node2, mood: slow}}
  - {at: 41.7963429s, process: {node: node2, action: restart}}
  - {at: 42.980559332s, removeNode: {node: node1}}
  - {at: 43.713414779s, windowsNetwork: {state: partitioned}}
  - {at: 44.611880968s, pool: {state: read-only}}
  - {at: 45.589335071s, freezeBeforeWrite: {node: node1, for: 5.696809046s}}
  - {at: 45.589335071s, freezeBeforeWrite: {node: node2, for: 5.696809046s}}
  - {at: 45.589335071s, freezeBeforeWrite: {node: node3, for: 5.696809046s}}
  - {at: 45.589335071s, freezeBeforeWrite: {node: node4, for: 5.696809046s}}
  - {at: 45.902034212s, migrate: {vm: vm3, to: node1, type: restart}}
  - {at: 47.00461852s, power: {node: node1, on: true}}
  - {at: 48.049492509s, coordination: {up: false}}
  - {at: 48.243433004s, freezeBeforeWrite: {node: node1, for: 8.383152872s}}
  - {at: 48.243433004s, freezeBeforeWrite: {node: node2, for: 8.383152872s}}
  - {at: 48.243433004s, freezeBeforeWrite: {node: node3, for: 8.383152872s}}
  - {at: 48.243433004s, freezeBeforeWrite: {node: node4, for: 8.383152872s}}
  - {at: 48.338136345s, migrate: {vm: vm4, to: node3, type: live}}
  - {at: 49.789365154s, drain: {node: node1}}
  - {at: 51.888418671s, resume: {node: node1, failback: immediate}}
  - {at: 52.767214881s, power: {node: node1, on: false}}
  - {at: 52.828382693s, coordinationLink: {node: node2, up: false}, network: {node: node2, up: false}}
  - {at: 53.187936532s, storage: {node: node3, up: false}}
  - {at: 53.444396359s, device: {node: node2, mood: well}}
  - {at: 53.637872793s, confirmDead: {node: node1}}
  - {at: 53.890444418s, sleep: {node: node4, asleep: true}}
  - {at: 55.882213589s, storage: {node: node3, up: true}}
  - {at: 55.886909828s, partition: {groups: [[node4], [node1, node2, node3]]}}
  - {at: 57.735433327s, sleep: {node: node4, asleep: false}}
  - {at: 57.828382693s, vote: {node: node1, voter: true}}
  - {at: 58.734670499s, ambush: {when: migrating, then: [{at: 0s, coordinationLink: {node: node4, up: false}}, {at: 0.164132654s, power: {node: node1, on: false}}, {at: 15.613575842s, coordinationLink: {node: node4, up: true}}, {at: 30.870690668s, power: {node: node1, on: true}}]}}
  - {at: 58.735670499s, migrate: {vm: vm3, to: node4, type: live}}
  - {at: 59.785514071s, heal: {}}
  - {at: 59.90558147s, link: {from: node4, to: node2, up: true}}
  - {at: 63.017648991s, vote: {node: node2, voter: true}}
  - {at: 65.277334718s, coordination: {up: true}}
  - {at: 68.734091839s, vote: {node: node4, voter: true}}
  - {at: 74.155233435s, vote: {node: node3, voter: true}}
  - {at: 78.895906887s, network: {node: node2, up: true}}
  - {at: 82.65971667s, device: {node: node2, mood: well}}
repairAt: 88s
