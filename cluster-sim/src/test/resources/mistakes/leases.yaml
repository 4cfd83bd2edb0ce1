- mistake: one voter's promise is a lease
  in: engine.lease.LeaseHolder
  replace: ends[known - needed]
  with: ends[known - 1]
  history: mistakes/histories/cut-off-host-is-fenced-at-once.yaml
  breaks: fenced stands still
  profile: voters

- mistake: the first of a majority's promises to end is the proof
  in: engine.lease.ReleaseProof
  replace: ends.get(voters.majority() - 1)
  with: ends.get(0)
  history: mistakes/histories/promises-end-at-different-times.yaml
  breaks: fenced stands still
  profile: leases

- mistake: that the lease pauses a guest is not put on record
  in: engine.agent.SelfFencing
  replace: "core.markHold();\n            vm.escalation.pauseBegins("
  with: vm.escalation.pauseBegins(
  history: mistakes/histories/agent-restarts-while-its-guest-is-paused.yaml
  breaks: runs without help
  profile: leases

- mistake: a guest begins to execute although the lease has ended since that was decided
  in: node.guests.LeasePermits
  replace: ' && isLeaseHeld()'
  with: ''
  history: mistakes/histories/start-waits-beyond-the-lease.yaml
  breaks: never two
  profile: freezes

- mistake: a lease is counted from the answer, not from the question
  in: node.lease.LeaseKeeper
  replace: holder.granted(voter, sentAt,
  with: holder.granted(voter, loop.nanos(),
  history: mistakes/histories/slow-answers-to-renewals.yaml
  breaks: fenced stands still
  profile: leases

- mistake: once a shorter lease is set, nothing waits for the longer ones
  in: engine.coordinator.failover.LeaseChanges
  replace: Instant now = round.view().now();
  with: >-
    if (true) { round.put(settings.leaseKnown(), Reason.of(Severity.INFO, EventKind.OPERATION, Reason.CLUSTER, ""));
    return; } Instant now = round.view().now();
  history: scenarios/fencing/isolation-just-after-the-lease-was-shortened.yaml
  breaks: fencing helps a VM
  profile: lengths

- mistake: a lease needs no majority
  in: engine.lease.LeaseHolder
  replace: int needed = voters.majority();
  with: int needed = 1;
  history: mistakes/histories/cut-off-host-is-fenced-at-once.yaml
  breaks: fenced stands still
  profile: leases

- mistake: a joining node assumes that it holds a lease
  in: node.lease.LeaseKeeper
  replace: count = LeaseCount.inheriting(incarnation, left);
  with: >-
    count = LeaseCount.inheriting(incarnation, left); holder.voters().members().forEach(voter -> holder.granted(voter,
    loop.nanos()));
  history: mistakes/histories/host-joins-without-voters.yaml
  breaks: fenced stands still
  profile: leases

- mistake: a permit to run a guest never ends
  in: node.guests.LeasePermits
  replace: '!isClosed && losses == lossesThen && isLeaseHeld()'
  with: 'true'
  history: mistakes/histories/start-waits-beyond-the-lease.yaml
  breaks: never two
  profile: freezes

- mistake: one voter's answer is the proof
  in: engine.lease.ReleaseProof
  replace: if (!voters.known() ||
  with: >-
    if (!ends.isEmpty()) ends = java.util.Collections.nCopies(voters.majority(), ends.getFirst()); if (!voters.known()
    ||
  history: mistakes/histories/promises-end-at-different-times.yaml
  breaks: fenced stands still
  profile: voters

- mistake: a new agent does not know that the lease has paused its guests
  in: node.lease.LeaseKeeper
  replace: this.toldHoldMark = page.isHeld();
  with: page.setHeld(false);
  history: mistakes/histories/agent-restarts-while-its-guest-is-paused.yaml
  breaks: runs without help
  profile: leases

- mistake: a host's clock stands still while it sleeps
  in: sim.kernel.Clock
  replace: slept += nanos;
  with: offset -= nanos; wallOffset += nanos;
  history: mistakes/histories/host-sleeps.yaml
  breaks: fenced holds no lease
  profile: freezes
