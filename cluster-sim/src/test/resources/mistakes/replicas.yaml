- mistake: a VM fails over to its replica although its host has just rejoined
  in: engine.coordinator.scheduling.operations.ReplicaFailoverSteps
  replace: Set.of(source, target)
  with: Set.of(target)
  history: scenarios/replicas/old-host-returns-before-the-write.yaml
  breaks: a replica needs a power-off
  profile: replicas

- mistake: an expired lease lets a VM fail over to its replica
  in: engine.coordinator.scheduling.targets.ReplicaRules
  replace: '!PowerReadings.isOffNow(host, view)'
  with: 'false'
  history: scenarios/replicas/expired-lease-is-not-enough.yaml
  breaks: a replica needs a power-off
  profile: replicas

- mistake: a host's shutdown takes local VMs away from Hyper-V
  in: engine.coordinator.scheduling.targets.ShutdownRules
  replace: report.abilities().hasRegistrations()
  with: 'false'
  history: scenarios/replicas/reboot-keeps-the-memory-of-local-vms.yaml
  breaks: stops are needed
  profile: replicas

- mistake: the last host to shut down does not wait for the replica's host
  in: engine.coordinator.view.UnheardReplicas
  replace: copy.clearance().wasAlone() || isAlone(view)
  with: 'false'
  history: scenarios/replicas/last-host-returns-cut-off.yaml
  breaks: one copy is started
  profile: replicas

- mistake: an old copy keeps running beside the recovered VM
  in: engine.coordinator.view.OldCopies
  replace: CopyStates.works(view, vm)
  with: 'false'
  history: scenarios/replicas/unprepared-copy-starts-later.yaml
  breaks: old copies are saved

- mistake: an old copy is saved although the recovered VM is off
  in: engine.coordinator.view.OldCopies
  replace: CopyStates.works(view, vm)
  with: 'true'
  history: scenarios/replicas/unprepared-copy-conflicts.yaml
  breaks: old copies are saved
  profile: replicas
