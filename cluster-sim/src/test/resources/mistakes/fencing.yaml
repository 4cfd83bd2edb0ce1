- mistake: a host that is off keeps its handles
  in: engine.coordinator.failover.FencingRule
  replace: true, HandleLimit.UNLIMITED
  with: true, HandleLimit.NEVER
  history: mistakes/histories/host-with-a-device-loses-power.yaml
  breaks: runs with a majority
  profile: silence

- mistake: free disks release no VM
  in: engine.coordinator.failover.FencingRule
  replace: new Ruling(isLeaseOver, closing
  with: new Ruling(false, closing
  history: scenarios/fencing/strict-fencing-waits-for-the-file-server.yaml
  profile: silence

- mistake: disks that are not known to be open count as free
  in: engine.coordinator.failover.FencingRule
  replace: evidence.disks == DiskUse.FREE
  with: evidence.disks != DiskUse.OPEN
  history: scenarios/fencing/both-processes-end-while-the-others-lack-the-share.yaml
  breaks: owner executes
  profile: silence

- mistake: the probes of a silent host are not awaited
  in: engine.coordinator.failover.FencingRule
  replace: evidence.host == Liveness.UNCHECKED
  with: 'false'
  history: scenarios/fencing/new-coordinator-leaves-a-live-host-its-vm.yaml
  breaks: owner executes
  profile: silence

- mistake: a host with signs of life loses its VMs
  in: engine.coordinator.failover.FencingRule
  replace: host == Liveness.ALIVE ||
  with: ''
  history: scenarios/fencing/host-without-both-processes-keeps-its-vm.yaml
  breaks: owner executes
  profile: silence

- mistake: a host with signs of life is never powered off
  in: engine.coordinator.failover.FencingRule
  replace: HandleLimit.NEVER, isPowerOffUseful(evidence)
  with: HandleLimit.NEVER, false
  history: scenarios/fencing/host-without-both-processes-is-powered-off.yaml
  profile: silence

- mistake: a host is powered off for a VM that would not start elsewhere
  in: engine.coordinator.failover.FencingRule
  replace: case NONE -> false
  with: case NONE -> true
  history: scenarios/fencing/crashed-host-stays-on-if-its-vm-has-no-room.yaml
  breaks: fencing helps a VM
  profile: silence

- mistake: a host with other VMs gets no time to save its highly available ones
  in: engine.coordinator.failover.TimeToSave
  replace: time.isZero() ||
  with: true ||
  history: mistakes/histories/host-with-other-vms-is-cut-off.yaml
  breaks: fencing helps a VM
  profile: silence

- mistake: an unreachable host keeps its handles
  in: engine.coordinator.failover.FencingRule
  replace: '? HandleLimit.ONCE'
  with: '? HandleLimit.NEVER'
  history: scenarios/dead-hosts-handles-are-closed.yaml
  profile: silence

- mistake: handles that reappear are closed again
  in: engine.coordinator.failover.FencingRule
  replace: '? HandleLimit.ONCE'
  with: '? HandleLimit.UNLIMITED'
  history: scenarios/fencing/handles-that-reappear-stay-open.yaml
  breaks: fencing helps a VM
  profile: silence

- mistake: strict fencing takes an unreachable host for dead
  in: engine.coordinator.failover.FencingRule
  replace: isStrict && host
  with: false && host
  history: scenarios/fencing/strict-fencing-spares-an-unreachable-guest.yaml
  breaks: owner executes
  profile: silence

- mistake: whoever answers at a host's address is that host
  in: node.EndpointProbes
  replace: identity.equals(Optional.of(endpoint.identity()))
  with: identity.isPresent()
  history: scenarios/fencing/firewall-answers-for-a-dead-host.yaml
  profile: silence

- mistake: a fencing device that does not answer says off
  in: engine.coordinator.failover.Fencing
  replace: said.state() == PowerState.OFF
  with: said.state() != PowerState.ON
  history: mistakes/histories/cut-off-host-with-a-silent-device.yaml
  breaks: fenced stands still
  profile: fencing

- mistake: a node is fenced before its lease has ended
  in: engine.coordinator.failover.Fencing
  replace: .filter(at -> !view.now().isBefore(at))
  with: ''
  history: mistakes/histories/promises-end-at-different-times.yaml
  breaks: fenced stands still
  profile: partitions

- mistake: a suspected node is recorded as fenced
  in: engine.coordinator.failover.Fencing
  replace: node.withFencing(FencingState.FENCING, "")
  with: node.withFencing(FencingState.FENCED, "it is suspected")
  history: mistakes/histories/slow-host-is-cut-off.yaml
  breaks: fenced stands still
  profile: partitions

- mistake: a VM is taken from a node before its fencing is proven
  in: engine.coordinator.failover.Failover
  replace: 'for (VmRecord vm : owned) {'
  with: >-
    for (NodeView node : view.nodes().values()) if (node.record().fencing() ==
    io.drover.model.node.FencingState.FENCING) for (VmRecord vm : view.vms().on(node.id())) release(round, vm,
    Set.of(node.id())); for (VmRecord vm : owned) {
  history: mistakes/histories/cut-off-host-is-fenced-at-once.yaml
  breaks: proof before reassignment
  profile: partitions

- mistake: a fencing device's "done" counts as off
  in: sim.shell.AgentPower
  replace: powerOff(isTaken -> program.run(life, () -> taken.complete(isTaken)));
  with: >-
    powerOff(isTaken -> program.run(life, () -> taken.complete(isTaken))); if (true) return taken.thenCompose(isTaken
    -> isTaken ? CompletableFuture.completedStage(new Reading(io.drover.model.node.PowerState.OFF, "")) : read(node));
  history: mistakes/histories/cut-off-host-with-a-deaf-device.yaml
  breaks: fenced stands still
  profile: fencing
