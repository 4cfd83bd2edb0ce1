- mistake: a read-only pool allows a drain
  in: model.windows.ConcernKind
  replace: return onDrain;
  with: 'return this == STORAGE_INACCESSIBLE ? WARNS : onDrain;'
  history: mistakes/histories/read-only-pool-blocks-a-drain.yaml

- mistake: a repair allows a drain
  in: model.windows.ConcernKind
  replace: return onDrain;
  with: 'return this == REDUNDANCY_LOST ? WARNS : onDrain;'
  history: mistakes/histories/repair-blocks-a-drain.yaml

- mistake: a paused node's disks allow a drain
  in: model.windows.ConcernKind
  replace: return onDrain;
  with: 'return this == REDUNDANCY_REDUCED ? WARNS : onDrain;'
  history: mistakes/histories/paused-nodes-disks-block-a-drain.yaml

- mistake: a disk in maintenance mode allows a drain
  in: model.windows.ConcernKind
  replace: return onDrain;
  with: 'return this == DISKS_LEFT_IN_MAINTENANCE ? WARNS : onDrain;'
  history: mistakes/histories/disk-in-maintenance-mode-blocks-a-drain.yaml

- mistake: an inaccessible virtual disk allows a reboot
  in: model.windows.ConcernKind
  replace: return onReboot;
  with: 'return this == STORAGE_INACCESSIBLE ? NONE : onReboot;'
  history: mistakes/histories/inaccessible-virtual-disk-blocks-a-reboot.yaml
  breaks: reboots are cleared

- mistake: a repair allows a reboot
  in: model.windows.ConcernKind
  replace: return onReboot;
  with: 'return this == REDUNDANCY_REDUCED ? NONE : onReboot;'
  history: mistakes/histories/repair-blocks-a-reboot.yaml
  breaks: reboots are cleared

- mistake: a lost disk allows a reboot
  in: model.windows.ConcernKind
  replace: return onReboot;
  with: 'return this == POOL_DISK_LOST ? NONE : onReboot;'
  history: mistakes/histories/lost-disk-blocks-a-reboot.yaml
  breaks: reboots are cleared

- mistake: a disk in maintenance mode allows a reboot
  in: model.windows.ConcernKind
  replace: return onReboot;
  with: 'return this == DISKS_LEFT_IN_MAINTENANCE ? NONE : onReboot;'
  history: mistakes/histories/disk-in-maintenance-mode-blocks-a-reboot.yaml
  breaks: reboots are cleared

- mistake: the failed witness of two nodes allows a reboot
  in: model.windows.ConcernKind
  replace: return onReboot;
  with: 'return this == NEEDED_WITNESS_FAILED ? NONE : onReboot;'
  history: mistakes/histories/failed-witness-of-two-nodes-blocks-a-reboot.yaml
  breaks: reboots are cleared

- mistake: a forced quorum allows a reboot
  in: model.windows.ConcernKind
  replace: return onReboot;
  with: 'return this == QUORUM_FORCED ? NONE : onReboot;'
  history: mistakes/histories/forced-quorum-blocks-a-reboot.yaml
  breaks: reboots are cleared

- mistake: a volume without access allows a reboot
  in: model.windows.ConcernKind
  replace: return onReboot;
  with: 'return this == VOLUME_WITHOUT_ACCESS ? NONE : onReboot;'
  history: mistakes/histories/volume-without-access-blocks-a-reboot.yaml
  breaks: reboots are cleared

- mistake: a partitioned network allows a reboot
  in: model.windows.ConcernKind
  replace: return onReboot;
  with: 'return this == NETWORK_FAULT ? NONE : onReboot;'
  history: mistakes/histories/partitioned-network-blocks-a-reboot.yaml
  breaks: reboots are cleared

- mistake: a paused node allows a reboot
  in: model.windows.ConcernKind
  replace: return onReboot;
  with: 'return this == NODE_PAUSED ? NONE : onReboot;'
  history: mistakes/histories/paused-node-blocks-a-reboot.yaml
  breaks: updates await Windows

- mistake: a quarantined node allows a reboot
  in: model.windows.ConcernKind
  replace: return onReboot;
  with: 'return this == NODE_OUT ? NONE : onReboot;'
  history: mistakes/histories/quarantined-node-blocks-a-reboot.yaml
  breaks: updates await Windows

- mistake: a repair beside healthy virtual disks passes for routine
  in: model.windows.PartState
  replace: VIRTUAL_DISK_DEGRADED || this == REPAIR_RUNNING || this == REPAIR_WAITING
  with: VIRTUAL_DISK_DEGRADED
  history: mistakes/histories/unannounced-repair-blocks-a-reboot.yaml
  breaks: reboots are cleared

- mistake: unknown storage passes for good
  in: model.windows.ConcernKind
  replace: return onReboot;
  with: 'return this == NEEDED_SIGNAL_UNKNOWN ? NONE : onReboot;'
  history: mistakes/histories/unreadable-storage-blocks-a-reboot.yaml
  breaks: reboots are cleared

- mistake: a host waits for the disks that its own drain has taken out
  in: engine.windows.StorageConcerns
  replace: absent.size() == 1 &&
  with: false &&
  history: mistakes/histories/own-drain-takes-the-disks-out.yaml

- mistake: an update does not wait for its last repair
  in: engine.coordinator.view.WindowsTurn
  replace: stage.equals(Optional.of(RollingUpdate.Stage.RETURNING))
  with: 'false'
  history: scenarios/windows/last-repair-is-awaited.yaml
  breaks: reboots are cleared

- mistake: a reading from before the command permits the reboot
  in: engine.coordinator.view.ReadingOrders
  replace: run.current() + " " + point
  with: run.current() + " "
  history: scenarios/windows/slow-storage-query-misses-no-repair.yaml
