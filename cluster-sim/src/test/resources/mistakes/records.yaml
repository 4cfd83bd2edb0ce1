- mistake: a write of the last epoch keeps the coordinator's seat busy for ever
  in: node.seat.CoordinatorSeat
  replace: "            storing = 0;\n"
  with: ''
  history: mistakes/histories/coordinator-returns-after-a-hung-write.yaml
  breaks: runs with a majority
  profile: zookeeper

- mistake: a read that fails is forgotten, and the coordinator decides on a part of the records
  in: node.seat.RecordMirror
  replace: "            isIncomplete = true;\n            log.detail"
  with: '            log.detail'
  history: mistakes/histories/reads-fail-for-a-new-coordinator.yaml
  profile: zookeeper

- mistake: a coordinator's writes do not depend on its epoch
  in: sim.world.StoreClient
  replace: "StoreWrites.of(transaction);\n        int checks = transaction.epoch().isPresent() ? 1 : 0;"
  with: >-
    StoreWrites.of(new Transaction(Optional.empty(), transaction.operation(), transaction.changes())); int checks = 0;
  history: mistakes/histories/coordinator-hangs-before-a-write.yaml
  breaks: one epoch
  profile: zookeeper

- mistake: a coordinator's writes do not depend on the versions of records
  in: sim.world.StoreWrites
  replace: writes.add(of(change))
  with: >-
    writes.add(transaction.epoch().isPresent() && change instanceof Change.Update<?> update ?
    Write.update(update.key(), -1, update.next()) : of(change))
  history: mistakes/histories/agent-joins-while-the-coordinator-hangs.yaml
  breaks: proof before reassignment
  profile: zookeeper

- mistake: an agent's writes do not depend on the versions of records
  in: sim.world.StoreWrites
  replace: writes.add(of(change))
  with: >-
    writes.add(transaction.epoch().isEmpty() && change instanceof Change.Update<?> update ? Write.update(update.key(),
    -1, update.next()) : of(change))
  history: mistakes/histories/changes-meet-a-migration.yaml
  breaks: sane records
  profile: leases

- mistake: a node starts a guest whether or not its claim is stored
  in: sim.world.StoreClient
  replace: Long sentAt = kernel.now();
  with: >-
    if (checks == 0 && transaction.changes().stream().anyMatch(change -> change instanceof
    io.drover.coordination.Change.Update<?> update && update.next() instanceof io.drover.model.vm.VmRecord vm &&
    vm.phase() instanceof io.drover.model.vm.Phase.Placed)) { write(transaction.epoch(), writes); return settled(new
    CommitOutcome.Committed(StoreWrites.written(transaction))); } Long sentAt = kernel.now();
  history: mistakes/histories/stop-meets-a-claim.yaml
  breaks: owner executes
  profile: leases

- mistake: a write whose answer is lost counts as stored
  in: sim.world.StoreClient
  replace: 'why.startsWith("not") ? new CommitOutcome.Conflict(why) : new CommitOutcome.Unknown(why)'
  with: >-
    why.startsWith("not") && !why.contains("lost") ? new CommitOutcome.Conflict(why) : new
    CommitOutcome.Committed(StoreWrites.written(transaction))
  history: mistakes/histories/claim-is-lost-with-the-leader.yaml
  profile: handovers

- mistake: a record that is created again passes for an earlier version of the old one
  in: coordination.Versioned
  replace: this.created = created;
  with: this.created = 0;
  history: mistakes/histories/vm-is-added-again-unseen.yaml
  profile: belonging

- mistake: a second agent with a node's name passes for the first
  in: sim.shell.Namesakes
  replace: SimCluster.cards(on), "second agent on " + AgentCalls.addressOf(on)
  with: SimCluster.cards(node), AgentCalls.addressOf(node)
  history: mistakes/histories/second-agent-of-a-cut-off-node.yaml
  breaks: one name, one host
  profile: belonging

- mistake: the incarnations of a removed node begin at 1 again
  in: sim.world.StoreClient
  replace: link.ensemble().tree.changes(kind)
  with: 0L
  history: scenarios/removed-and-back-1.yaml
  breaks: one name, one host
  profile: belonging

- mistake: a record that cannot be read counts as absent
  in: sim.world.StoreClient
  replace: found.orElseThrow(() -> unreadable(key))
  with: found.orElse(Optional.empty())
  history: mistakes/histories/record-cannot-be-read.yaml
  breaks: only with a lease
  profile: versions
