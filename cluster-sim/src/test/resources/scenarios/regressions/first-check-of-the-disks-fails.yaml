# node2 has lost the share, and fails its check before the new coordinator has asked node3. node1 needs no power-off.
name: first-check-of-the-disks-fails
seed: 8977096
nodes:
  - {name: node1, fencing: device}
  - {name: node2}
  - {name: node3, fencing: device}
servers: 3
driftPpm: 400
registrations: true
atomicSwitchOver: true
secondNetwork: false
settings: {lease.duration: 3500ms, failover.quarantineAfter: 0, failover.quarantineDuration: 1m}
vms:
  - {name: vm1, care: moved, owner: node2}
  - {name: vm6, memory: 3GiB, owner: node1}
timeline:
  - {at: 17.442250543s, storage: {node: node2, up: false}}
  - {at: 18.605643842s, process: {node: node2, action: restart}}
  - {at: 25.948028005s, reinstall: {node: node1}}
repairAt: 177s
expect:
  vms: {vm6: {node: node3, state: running, restarts: 1}}
