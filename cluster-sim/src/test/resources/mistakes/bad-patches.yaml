- mistake: a resume proves a host
  in: engine.coordinator.requests.TurnReports
  replace: isProvenLate(turn.get(), report, guests)
  with: report.endedAt().isPresent() && !turn.get().host().record().isPausedByUpdate()
  history: scenarios/bad-patches/resume-proves-nothing.yaml
  breaks: a bad patch is contained
  profile: updates

- mistake: a cancelled turn needs no trials
  in: engine.coordinator.requests.TurnReports
  replace: '&& observed.hasPassed()'
  with: '&& observed.isApplied() || new RollingUpdateState(turn.view()).run().wasCancelledAt(observed.node())'
  history: scenarios/bad-patches/cancellation-proves-nothing.yaml
  breaks: a bad patch is contained
  profile: updates

- mistake: a host without a test VM needs no start
  in: engine.coordinator.scheduling.automatic.HostTrials
  replace: report.hasStartedAVm() || report.after()
  with: '!report.hasStartedBefore() || report.after()'
  history: scenarios/bad-patches/no-test-vm-proves-nothing.yaml
  breaks: a bad patch is contained
  profile: updates

- mistake: a start that fails after the update passes
  in: engine.coordinator.requests.TurnReports
  replace: report.withAfter(test)
  with: report.withAfter(Optional.of(TestStart.STARTED))
  history: scenarios/bad-patches/resume-proves-nothing.yaml
  breaks: a bad patch is contained
  profile: updates

- mistake: a host to which no VM returns needs no migration
  in: engine.coordinator.scheduling.automatic.HostTrials
  replace: '|| hasArrival();'
  with: '|| hasArrival() || moves().anyMatch(move -> move.shownSteps().isEmpty());'
  history: scenarios/bad-patches/another-vm-makes-the-trial.yaml
  breaks: a bad patch is contained
  profile: updates
