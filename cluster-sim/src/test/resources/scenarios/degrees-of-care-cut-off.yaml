# Only what another host could take over is paused for the lease. The rest runs on, and no record moves it.
name: a host with VMs of every degree is cut off
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
vms:
  - {name: protected, owner: node2}
  - {name: moved, owner: node2, care: moved}
  - {name: watched, owner: node2, care: watched}
  - {name: lowered, owner: node2}
  - {name: raised, owner: node2, care: watched}
  - {name: with-disk, owner: node2}
timeline:
  - {at: 20s, set: [{vm: lowered, care: moved}, {vm: raised, care: protected}]}
  - {at: 20s, passThrough: {vm: with-disk, attached: true}}
  - {at: 60s, network: {node: node2, up: false}}
  - {at: 300s, network: {node: node2, up: true}}
until: 400s
expect:
  fenced: [node2]
  vms:
    protected: {node: [node1, node3], state: running, restarts: 1}
    raised: {node: [node1, node3], state: running, restarts: 1}
    moved: {node: node2, state: running}
    watched: {node: node2, state: running}
    lowered: {node: node2, state: running}
    with-disk: {node: node2, state: running}
  maxOutage: {moved: 0s, watched: 0s, lowered: 0s, with-disk: 0s}
