- mistake: an unknown error on the share selects an import in place
  in: hyperv.failover.FailoverFiles
  replace: switch (ShareFailures.kind(e))
  with: >-
    switch (ShareFailures.kind(e) == ShareException.Kind.UNKNOWN ? ShareException.Kind.FULL : ShareFailures.kind(e))
  history: mistakes/histories/unknown-error-in-a-failover.yaml
  breaks: imports in place for a reason
  profile: files

- mistake: a registration runs although its configuration has been replaced
  in: hyperv.failover.StartSequence
  replace: files.refuseSuperseded(vm, definition);
  with: ''
  history: scenarios/regressions/vm-is-added-from-its-stale-registration.yaml
  breaks: starts from its current files
  profile: files

- mistake: a registration that names no disks has no checkpoints to merge
  in: hyperv.failover.FailoverFiles
  replace: mark.ifPresent(found -> named.addAll(found.checkpointDisks()));
  with: ''
  history: scenarios/checkpoints-fail-over.yaml
  breaks: current files are kept
  profile: files

- mistake: a memory file is not looked for under its retired name
  in: hyperv.files.LargeFiles
  replace: ', transfer.source() + RetiredDefinitions.RETIRED'
  with: ''
  history: mistakes/histories/unknown-error-in-a-failover.yaml
  breaks: starts from its current files
  profile: files

- mistake: the list of pending files is deleted before they are moved
  in: hyperv.files.LargeFiles
  replace: List<Transfer> toCopy =
  with: files.delete(note.get().file()); List<Transfer> toCopy =
  history: mistakes/histories/agent-crashes-while-it-moves-files.yaml
  breaks: runs with a majority
  profile: files

- mistake: a look at a disk that ends in an error has reached it
  in: node.DiskPolls
  replace: 'failure == null ? found : DiskAccess.UNKNOWN'
  with: 'failure == null ? found : DiskAccess.READ'
  history: scenarios/regressions/error-of-a-second-sample-is-no-answer.yaml
  breaks: fencing helps a VM
  profile: shares
