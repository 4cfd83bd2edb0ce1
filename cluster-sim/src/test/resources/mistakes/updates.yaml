- mistake: an updated host's VMs need not run
  in: engine.coordinator.status.HostAfterUpdate
  replace: if (isLeftToAPerson(vm))
  with: if (isLeftToAPerson(vm) || !Reports.isWorking(view, vm))
  history: mistakes/histories/vm-fails-to-start-after-an-update.yaml
  breaks: an updated host works
  profile: windows

- mistake: an updated host's VMs need not be ready
  in: engine.coordinator.status.HostAfterUpdate
  replace: StartOrder.whyNotReady(view, vm).map(
  with: Optional.<String>empty().map(
  history: scenarios/update-waits-until-vms-are-ready.yaml
  breaks: an updated host works
  profile: windows

- mistake: an updated host need not rejoin its Windows cluster
  in: engine.coordinator.status.HostAfterUpdate
  replace: return absence;
  with: return Optional.empty();
  history: mistakes/histories/updated-host-leaves-its-windows-cluster.yaml
  breaks: an updated host works
  profile: windows

- mistake: a refused pause is not repeated
  in: node.NodePauses
  replace: current.repeatAt = loop.instant().plus(REPEAT_AFTER);
  with: ''
  history: scenarios/windows/refused-pause-is-repeated.yaml
