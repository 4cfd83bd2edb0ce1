# Only the empty node3 could take sql. A VM that fits nowhere is no reason to give that room to a failback.
name: a failback leaves the spare room alone while a VM waits
nodes: {count: 3, memory: 64GiB}
settings: {lease.duration: 3500ms, placement.spareHosts: 1, failover.failback: immediate}
vms:
  - {name: sql, memory: 48GiB, owner: node1}
  - {name: a, memory: 20GiB, owner: node2, preferredOwners: node3}
  - {name: b, memory: 20GiB, owner: node2}
  - {name: huge, memory: 100GiB, state: running}
until: 2m
