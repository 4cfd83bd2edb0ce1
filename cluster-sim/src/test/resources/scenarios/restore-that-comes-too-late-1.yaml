name: a restore that comes through after the VM has run elsewhere does not resume its old memory
nodes: {count: 3, memory: 64GiB, cpus: 16}
settings: {lease.duration: 3500ms}
vms:
  - {name: vm1, memory: 4GiB, owner: node1}
timeline:
  # An outage saves the VM.
  - {at: 60s, network: [{node: node1, up: false}, {node: node2, up: false}, {node: node3, up: false}]}
  - {at: 80s, freezeBeforeCall: {node: node1, for: 60s}}
  - {at: 80s, network: [{node: node1, up: true}, {node: node2, up: true}, {node: node3, up: true}]}
  - {at: 82s, renewals: {node: node1, up: false}}
  # By now it runs on another host, where it releases its disks.
  - {at: 120s, stop: {vm: vm1, off: true}}
  - {at: 140s, renewals: {node: node1, up: true}}
until: 200s
expect:
  vms: {vm1: {state: off}}
