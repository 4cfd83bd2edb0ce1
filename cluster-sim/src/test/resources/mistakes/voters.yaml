- mistake: a restarted voter answers as if it had promised nothing
  in: engine.lease.LeaseVoter
  replace: inheritedUntil = startedAt + longest.toNanos();
  with: inheritedUntil = startedAt;
  history: mistakes/histories/voters-restart-under-a-lease.yaml
  breaks: fenced stands still
  profile: disks

- mistake: a restarted voter forgets its revocations
  in: node.lease.LocalVoter
  replace: terms, kept.memory(),
  with: terms, VoterMemory.EMPTY.knowing(kept.memory().voters()),
  history: mistakes/histories/voters-restart-after-a-fencing.yaml
  breaks: fenced holds no lease
  profile: disks

- mistake: a revocation is answered before it is on the voter's disk
  in: node.lease.LocalVoter
  replace: return kept.thenApply(
  with: return NOTHING_TO_KEEP.thenApply(
  history: mistakes/histories/voters-lose-power-after-a-fencing.yaml
  breaks: fenced holds no lease
  profile: disks

- mistake: a voter says that all its promises have expired
  in: engine.lease.LeaseVoter
  replace: return Duration.ofNanos(until - now);
  with: return Duration.ZERO;
  history: mistakes/histories/promises-end-at-different-times.yaml
  breaks: fenced stands still
  profile: voters

- mistake: a voter promises although it has revoked
  in: engine.lease.LeaseVoter
  replace: return new Answer.Revoked();
  with: return new Answer.Granted();
  history: mistakes/histories/voters-restart-after-a-fencing.yaml
  breaks: fenced holds no lease
  profile: voters

- mistake: new voters count before a majority of the old ones has them on disk
  in: engine.coordinator.failover.Voters
  replace: isAddedTold && open < previous.size() / 2 + 1 &&
  with: ''
  history: mistakes/histories/voters-change-with-slow-disks.yaml
  breaks: voters are told
  profile: voters

- mistake: voters change again while promises of the previous set are valid
  in: engine.coordinator.failover.Voters
  replace: Duration.between(since, view.now())
  with: Duration.between(view.since(), view.now())
  history: mistakes/histories/voters-change-in-a-row.yaml
  breaks: one voter at a time
  profile: voters

- mistake: an added voter does not know what has been revoked
  in: engine.lease.LeaseVoter
  replace: revoked.forEach(this::revoke);
  with: if (isAdded) memory = VoterMemory.EMPTY.knowing(known); else revoked.forEach(this::revoke);
  history: mistakes/histories/voters-change-after-a-fencing.yaml
  breaks: voters are told
  profile: voters

- mistake: a voter that has lost its disk waits only for the present lease
  in: node.lease.LocalVoter
  replace: this.isBlank = kept.longestPromise().isZero();
  with: this.isBlank = false;
  history: mistakes/histories/lease-is-shortened-unheard.yaml
  breaks: fenced stands still
  profile: lengths

- mistake: a voter grants a lease to a node that counts by earlier voters
  in: engine.lease.LeaseVoter
  replace: '} else if (known.version() == 0) {'
  with: '} else if (true) { return new Answer.Granted(); } else if (known.version() == 0) {'
  history: mistakes/histories/voters-change-unheard.yaml
  breaks: old voters are done
  profile: voters

- mistake: voters change again before a lease has passed, and not after
  in: engine.coordinator.failover.Voters
  replace: .compareTo(rest) >= 0
  with: .compareTo(rest) <= 0
  history: mistakes/histories/voter-leaves-just-after-another-has-come.yaml
  breaks: one voter at a time
  profile: voters
