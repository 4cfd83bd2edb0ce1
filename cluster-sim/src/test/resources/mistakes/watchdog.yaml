- mistake: no watchdog process acts for a hung agent
  in: node.watchdog.Watchdog
  replace: page.read().ifPresent(found -> adopt(found, now));
  with: if (true) return;
  history: mistakes/histories/agent-hangs-on-a-cut-off-host.yaml
  breaks: fenced stands still
  profile: freezes

- mistake: a dead or hung watchdog process is not replaced
  in: sim.shell.WatchdogProtectionLevel
  replace: agent.every(POLL_EVERY, POLL_EVERY, this::poll);
  with: ''
  history: mistakes/histories/watchdog-process-dies.yaml
  breaks: liveness
  profile: freezes

- mistake: the list of protected guests is written only once
  in: sim.world.SimDisk
  replace: guests = Optional.of(next);
  with: guests = guests.or(() -> Optional.of(next));
  history: mistakes/histories/agent-hangs-after-a-vm-has-arrived.yaml
  breaks: only with a lease
  profile: freezes

- mistake: guests are turned off without being read again
  in: sim.shell.AgentGuests
  replace: return new SimRestraint(machine, machine::call);
  with: >-
    ForcedStops real = new SimRestraint(machine, machine::call); return new ForcedStops() { public
    CompletionStage<Map<VmId, CompletionStage<Boolean>>> guests() { return real.guests().thenApply(found -> {
    found.replaceAll((_, _) -> CompletableFuture.completedStage(true)); return found; }); } public
    CompletionStage<Boolean> endProcess(VmId vm, Permit permit) { return real.endProcess(vm, permit); } public
    CompletionStage<Boolean> turnOff(VmId vm, boolean evenIfPaused, Permit permit) { return real.turnOff(vm,
    evenIfPaused, permit); } };
  history: scenarios/fencing/thawed-agent-reads-its-guests-before-a-turn-off.yaml
  breaks: memory is kept

- mistake: a turn-off for the lease is not noted
  in: node.watchdog.TurnOffNotes
  replace: .forEach(noted::add)
  with: .skip(1).forEach(noted::add)
  history: mistakes/histories/turn-off-comes-after-the-hold-mark.yaml
  profile: releases

- mistake: the watchdog process turns guests off without having tried to pause them
  in: engine.watchdog.WatchdogRules
  replace: if (needsPause(vm, now) &&
  with: if (needsPause(vm, now) && isAssumed &&
  history: scenarios/agent-frozen-for-a-minute-1.yaml
  breaks: turn-offs are needed
  profile: freezes

- mistake: the watchdog process looks for guests once and never again
  in: node.watchdog.Watchdog
  replace: "            listing = 0;\n            guests"
  with: '            guests'
  history: scenarios/regressions/watchdog-process-goes-on-looking-for-guests.yaml
  breaks: only with a lease

- mistake: the watchdog process goes by names, and so misses a VM that was renamed
  in: model.vm.ProtectedGuests
  replace: byIdentifier.get(identifier.toUpperCase(Locale.ROOT))
  with: byIdentifier.get("")
  history: mistakes/histories/renamed-vm-on-a-cut-off-host.yaml
  breaks: only with a lease
  profile: identities

- mistake: the watchdog process takes a namesake for the VM
  in: model.vm.ProtectedGuests
  replace: entry(vm).orElseThrow().mayBe(identifier)
  with: 'true'
  history: mistakes/histories/renamed-vm-on-a-cut-off-host.yaml
  breaks: care is kept
  profile: identities

- mistake: the watchdog process without identifiers holds every guest
  in: model.vm.ProtectedGuests
  replace: return Optional.ofNullable(byIdentifier.get(identifier.toUpperCase(Locale.ROOT)))
  with: >-
    if (identifier.isEmpty()) return Optional.of(name); return
    Optional.ofNullable(byIdentifier.get(identifier.toUpperCase(Locale.ROOT)))
  history: mistakes/histories/other-vm-on-a-cut-off-host.yaml
  breaks: care is kept
  profile: identities

- mistake: the watchdog process turns off a paused guest that nobody asks for
  in: engine.watchdog.PausedGuest
  replace: isWanted && isHopeless
  with: isHopeless
  history: scenarios/unsaved-guest-outlasts-a-partition.yaml
  breaks: memory is kept
  profile: memory
