- mistake: a guest that somebody has moved here is taken for a copy
  in: engine.agent.OutsideActs
  replace: '} else if (isStray(vm)) {'
  with: '} else if (false) {'
  history: mistakes/histories/vm-is-moved-by-hand-from-a-hung-agent.yaml
  breaks: others are followed
  profile: outsider

- mistake: the end of a lease proves that a VM without one is off
  in: engine.coordinator.failover.SilentHost
  replace: if (vm.spec().isUnleased() &&
  with: if (false &&
  history: scenarios/degrees-of-care-cut-off.yaml
  breaks: owner executes
  profile: outsider

- mistake: every clustered guest is put under the lease
  in: engine.agent.ClusteredGuests
  replace: return spec.isUnleased() && !isToBeCovered(spec);
  with: return false;
  history: scenarios/degrees-of-care-cut-off.yaml
  profile: outsider

- mistake: an agent that remembers nothing takes every guest for protected
  in: engine.agent.ClusteredGuests
  replace: '|| !listed.contains(vm.id);'
  with: '|| !(listed.contains(vm.id) || core.lease.isYetToCome());'
  history: mistakes/histories/host-boots-without-a-lease.yaml
  breaks: care is kept
  profile: identities

- mistake: a host's shutdown moves a VM that somebody has saved
  in: model.vm.VmRecord
  replace: isParked() || has(OutsideAct.Kind.SAVED)
  with: isParked()
  history: scenarios/fencing/host-reboots-with-a-manually-saved-vm.yaml
  breaks: memory is kept
  profile: memory

- mistake: a watched VM is restarted
  in: engine.agent.OutsideActs
  replace: 'record.spec().isWatched() ? watch(vm, record) : saved(vm, record)'
  with: saved(vm, record)
  history: scenarios/degrees-of-care-drain-and-crash.yaml
  breaks: care is kept
  profile: outsider

- mistake: a guest that the hypervisor fails to list counts as off
  in: sim.shell.AgentGuests
  replace: if (listing.isWhole())
  with: if (true)
  history: mistakes/histories/hypervisor-lists-no-guests.yaml
  breaks: owner executes
  profile: moves

- mistake: a hypervisor starts guests by itself after a boot
  in: sim.shell.SimCluster
  replace: public void booted() {
  with: >-
    public void booted() { for (var vm : world.ensemble().truth(io.drover.coordination.RecordKind.VMS)) if
    (ledger.account(vm.id()).last().equals(Optional.of(machine.id()))) world.kernel().plan(world.kernel().now(), () ->
    machine.hypervisor().start(machine.agent(), vm.spec(), world.kernel().now(), _ -> {}));
  history: mistakes/histories/host-boots-without-its-network.yaml
  breaks: owner executes
  profile: crashes

- mistake: a running VM is taken to be off when it is added
  in: engine.coordinator.view.Whereabouts
  replace: if (there.isPresent()) {
  with: if (last.isEmpty()) return new Off(); if (there.isPresent()) {
  history: scenarios/put-in-again-unseen-1.yaml
  profile: belonging

- mistake: a VM is restarted elsewhere although its start is blocked
  in: engine.coordinator.scheduling.targets.TemporaryStop
  replace: StartBlockers.first(round, vm, overrides())
  with: Optional.empty()
  history: scenarios/restart-elsewhere-spares-a-vm-that-could-not-start.yaml
  breaks: stops are needed

- mistake: a failing host is fenced although the start of its VM is blocked
  in: engine.coordinator.scheduling.targets.TemporaryStop
  replace: StartBlockers.first(round, vm, overrides())
  with: Optional.empty()
  history: scenarios/failing-host-keeps-a-vm-that-could-not-start.yaml
  breaks: stops are needed
