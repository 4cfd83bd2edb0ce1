- mistake: a guest that uses its disks counts as idle
  in: engine.agent.StopState
  replace: diskRequests.equals(progress.diskRequests())
  with: 'true'
  history: mistakes/histories/guest-works-on-its-shutdown.yaml
  breaks: work may finish
  profile: slow

- mistake: the progress of a migration extends nothing
  in: engine.migration.LastProgress
  replace: 'advances ? now : at'
  with: at
  history: mistakes/histories/migration-takes-long.yaml
  breaks: work may finish
  profile: slow

- mistake: a source takes its guest back when the stream breaks after the hand-over
  in: engine.migration.SourceMigration
  replace: "if (state == State.OFFERED) {\n            takeBack(true, broken);"
  with: "if (state != State.SENDING) {\n            takeBack(true, broken);"
  history: mistakes/histories/stream-breaks-after-the-hand-over.yaml
  breaks: owner executes
  profile: handovers

- mistake: a call that has failed counts as done in a move
  in: node.move.MoveSession
  replace: failure -> failed(act, failure))
  with: failure -> new MigrationEvent.ActDone(act))
  history: mistakes/histories/moves-with-failing-calls.yaml
  breaks: liveness
  profile: hosts

- mistake: a drain restarts a VM elsewhere without being forced
  in: engine.coordinator.scheduling.targets.LeavingSteps
  replace: if (operation.policy().force()
  with: if (true
  history: scenarios/drain-shuts-down-what-cannot-leave.yaml
  profile: moves

- mistake: a drain chooses its hosts anew instead of keeping to its preview
  in: engine.coordinator.scheduling.automatic.JointPlan
  replace: if (previewed.isEmpty())
  with: if (!hosts.isEmpty())
  history: scenarios/drain-keeps-to-its-preview.yaml
  breaks: previews are true

- mistake: the status offers a step that would be refused
  in: engine.coordinator.requests.Offers
  replace: filter(this::isOpen)
  with: filter(step -> true)
  history: mistakes/histories/drained-node-is-resumed-at-once.yaml
  breaks: offered actions are accepted
  profile: moves

- mistake: a VM whose source is gone fails over although its target may have it
  in: engine.coordinator.failover.Failover
  replace: gone.contains(source) && gone.contains(target)
  with: gone.contains(source)
  history: mistakes/histories/source-dies-after-the-hand-over.yaml
  breaks: proof before reassignment
  profile: handovers

- mistake: a source resumes its guest when the stream breaks after the hand-over
  in: engine.migration.SourceMigration
  replace: state == State.HANDED_OVER && wasOpen) {
  with: state == State.HANDED_OVER && wasOpen) { act(GuestAct.RESUME);
  history: mistakes/histories/stream-breaks-after-the-hand-over.yaml
  breaks: never two
  profile: handovers

- mistake: a target runs the guest before the source has handed over
  in: sim.shell.AgentGuests
  replace: return call(done -> hypervisor.transfers().receive(
  with: >-
    program.every(20_000_000L, 20_000_000L, () -> { if
    (hypervisor.state(vm.id()).equals(Optional.of(io.drover.model.vm.GuestState.ARRIVED))) hypervisor.resume(program,
    vm.id(), cluster.world().kernel().now(), _ -> {}); }); return call(done -> hypervisor.transfers().receive(
  history: mistakes/histories/link-fails-at-the-switch-over.yaml
  breaks: never two
  profile: handovers

- mistake: an agent resumes a guest before the write that makes it the owner is stored
  in: sim.shell.AgentStore
  replace: return transaction.epoch().isPresent() ?
  with: >-
    for (var change : transaction.changes()) if (transaction.epoch().isEmpty() && change instanceof
    io.drover.coordination.Change.Update<?> update && update.next() instanceof VmRecord vm && vm.phase() instanceof
    io.drover.model.vm.Phase.Placed) machine.hypervisor().resume(machine.agent(), vm.id(), kernel.now(), _ -> {});
    return transaction.epoch().isPresent() ?
  history: mistakes/histories/target-hangs-as-its-guest-arrives.yaml
  breaks: never two
  profile: handovers

- mistake: a target that may have run the guest says that it has not
  in: engine.migration.Recovery
  replace: 'isSure ? failed(text) : AttemptFailure.lost(text, "")'
  with: failed(text)
  history: mistakes/histories/guest-is-lost-on-its-target.yaml
  breaks: one generation, one host
  profile: handovers
