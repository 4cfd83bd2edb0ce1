name: a start that is under way when its agent is restarted is not taken for nothing
nodes: {count: 3, memory: 64GiB, cpus: 16}
vms:
  - {name: vm1, memory: 4GiB, owner: node1, state: off}
timeline:
  - {at: 60s, start: {vm: vm1}}
  - {at: 60100ms, process: {node: node1, action: restart}}
  - {at: 60150ms, stop: {vm: vm1, off: true}}
until: 120s
expect:
  vms: {vm1: {state: off}}
