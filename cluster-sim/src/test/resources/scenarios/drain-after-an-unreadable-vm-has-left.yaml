# A newer release rewrites the record of a VM on its way. The first drain fails, and the second finds the VM gone.
name: a drain completes once an unreadable VM runs elsewhere
seed: 9160639
nodes:
  - {name: node1}
  - {name: node2}
  - {name: node3}
  - {name: node4}
  - {name: node5}
  - {name: node6}
  - {name: node7}
  - {name: node8}
servers: 5
driftPpm: 400
registrations: false
atomicSwitchOver: false
secondNetwork: false
settings: {lease.duration: 3s500ms, failover.quarantineAfter: 0, failover.quarantineDuration: 1m, health.emptyOnFault: false, lease.pauseBefore: 1s}
vms:
  - {name: vm1, memory: 2GiB, owner: node3}
  - {name: vm2, memory: 2GiB, owner: node4}
  - {name: vm3, memory: 3GiB, owner: node4}
  - {name: vm4, owner: node3}
  - {name: vm5, memory: 1GiB, owner: node1}
  - {name: vm6, memory: 2GiB, owner: node3}
  - {name: vm7, memory: 2GiB, owner: node1}
  - {name: vm8, memory: 2GiB, owner: node2}
  - {name: vm9, memory: 1GiB, owner: node1}
  - {name: vm10, owner: node4}
timeline:
  - {at: 9.112267755s, rewrite: {vm: vm8, readable: false}}
  - {at: 9.375051334s, rewrite: {vm: vm8, readable: true}}
  - {at: 9.555880606s, drain: {node: node1, force: true}}
  - {at: 11.920989997s, network: {node: node1, up: false}}
  - {at: 12.639659615s, resume: {node: node1, failback: immediate}}
  - {at: 13.217439987s, network: {node: node1, up: true}}
  - {at: 14.303219361s, network: {node: node7, up: false}}
  - {at: 17.691065572s, coordinationLink: {node: node4, up: false}}
  - {at: 17.789829709s, network: {node: node6, up: false}}
  - {at: 19.55487603s, network: {node: node3, up: false}}
  - {at: 21.591849913s, network: {node: node6, up: true}}
  - {at: 21.804981793s, network: {node: node3, up: true}}
  - {at: 24.553898374s, evacuate: {node: node3}}
  - {at: 28.390835786s, coordinationLink: {node: node3, up: false}}
  - {at: 28.862666139s, coordinationLink: {node: node1, up: false}}
  - {at: 30.53033163s, drain: {node: node8, force: true}}
  - {at: 30.91964551s, network: {node: node7, up: true}}
  - {at: 38.146562359s, drain: {node: node5, force: true}}
  - {at: 42.329169308s, network: {node: node6, up: false}}
  - {at: 43.892914965s, network: {node: node6, up: true}}
  - {at: 46.783725776s, rewrite: {readable: false}}
  - {at: 47.135397599s, drain: {node: node2}}
  - {at: 48.321260973s, rewrite: {readable: true}}
  - {at: 51.655068722s, coordinationLink: {node: node1, up: true}}
  - {at: 53.056579396s, coordinationLink: {node: node4, up: true}}
  - {at: 54.448252068s, drain: {node: node6}}
  - {at: 54.742785921s, rewrite: {vm: vm6, readable: false}}
  - {at: 56.741782234s, resume: {node: node5, failback: immediate}}
  - {at: 57.953886342s, resume: {node: node6, failback: immediate}}
  - {at: 58.52435977s, resume: {node: node8}}
  - {at: 59.822485372s, coordinationLink: {node: node2, up: false}}
  - {at: 60.880715958s, network: {node: node3, up: false}}
  - {at: 61.636309906s, network: {node: node3, up: true}}
  - {at: 64.652392732s, drain: {node: node6}}
  - {at: 70.09143847s, coordinationLink: {node: node3, up: true}}
  - {at: 72.808170623s, network: {node: node7, up: false}}
  - {at: 73.820600938s, rewrite: {vm: vm6, readable: true}}
  - {at: 77.304832771s, network: {node: node1, up: false}}
  - {at: 81.866260106s, network: {node: node1, up: true}}
repairAt: 82s
