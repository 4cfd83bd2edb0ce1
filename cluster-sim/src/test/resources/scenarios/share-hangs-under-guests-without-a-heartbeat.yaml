# The hypervisor reports running guests throughout. The invariant "uptime is true" checks the report, also for vm4,
# whose disk is not among the share's samples.
name: share hangs under guests without a heartbeat
nodes: {count: 3}
settings: {health.storageWait: 10m}
vms:
  - {name: vm1, owner: node1, share: vms}
  - {name: vm2, owner: node1, share: vms}
  - {name: vm3, owner: node1, share: vms}
  - {name: vm4, owner: node1, share: vms}
timeline:
  - {at: 20s, noHeartbeat: {vm: vm1}}
  - {at: 20s, noHeartbeat: {vm: vm4}}
  - {at: 30s, share: {node: node1, name: vms, state: hung}}
  - {at: 150s, share: {node: node1, name: vms, state: reached}}
until: 4m
expect:
  vms:
    vm1: {node: node1, state: running, restarts: 0}
    vm4: {node: node1, state: running, restarts: 0}
