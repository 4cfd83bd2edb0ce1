- mistake: a VM whose replication is not reversed returns to its old copy
  in: engine.coordinator.scheduling.operations.PlannedFailoverStages
  replace: round.put(with(vm, ended),
  with: 'round.put(with(last == Stage.NOT_REVERSED ? vm.stopped(planned.source()) : vm, ended),'
  history: scenarios/planned-failovers/reversal-is-refused-later.yaml
  breaks: a replica needs a power-off
  profile: planned-failovers

- mistake: the last changes count as sent once the source has answered
  in: engine.coordinator.view.PlannedFailovers
  replace: ReplicaOrder.Kind.SYNCHRONIZE)
  with: ReplicaOrder.Kind.SYNCHRONIZE).isPresent() || Optional.<ReplicaResult>empty()
  history: mistakes/histories/second-planned-failover-stalls.yaml
  breaks: planned failovers are safe
  profile: planned-failovers

- mistake: the preparation is cancelled after the failover
  in: engine.coordinator.PlannedFailoverOrders
  replace: case REVERSING -> Optional.of(Kind.READ);
  with: case REVERSING -> Optional.of(Kind.CANCEL);
  history: scenarios/planned-failovers/drain-and-failback.yaml
  breaks: planned failovers are safe
  profile: planned-failovers

- mistake: replication is reversed onto a copy that is no longer prepared
  in: engine.coordinator.view.PlannedFailovers
  replace: old.isPrepared() ||
  with: old.isOff() ||
  history: mistakes/histories/old-copy-runs-unseen.yaml
  breaks: planned failovers are safe
  profile: planned-failovers

- mistake: a guest is shut down without the hosts' checks
  in: engine.coordinator.scheduling.operations.PlannedFailoverStages
  replace: PlannedFailoverWaits.of(round, vm, planned).isEmpty()
  with: 'true'
  history: scenarios/planned-failovers/reversal-would-be-refused.yaml
  breaks: planned failovers are safe
  profile: planned-failovers

- mistake: the loss of the source turns a planned failover into an unplanned one
  in: engine.coordinator.scheduling.operations.PlannedFailoverStages
  replace: ".findFirst();\n        if (failure.isPresent())"
  with: >-
    .findFirst(); if (isGone(planned.source()) && replica.isPresent()) commit(replica.get()); else if
    (failure.isPresent())
  history: scenarios/planned-failovers/source-loses-power.yaml
  breaks: planned failovers are safe
  profile: planned-failovers
