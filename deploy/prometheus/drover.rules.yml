# Alerts for Drover, one job for each cluster. Test them with: promtool test rules drover.rules.test.yml
groups:
  - name: drover
    rules:
      - alert: DroverUnreachable
        expr: max by (job) (up{job=~"drover.*"}) == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: 'Prometheus cannot reach any agent'
          description: 'Check the hosts, the network and the certificate of Prometheus.'

      - alert: DroverNoCoordinator
        expr: sum by (job) (drover_coordinator) == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: 'None of the reachable agents is the coordinator'
          description: 'VMs cannot fail over without a coordinator. Run "drover status", and bring a majority of the nodes online.'

      - alert: DroverNoQuorum
        expr: max by (job, subject) (drover_problem{kind="no_quorum"})
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: 'The cluster has lost quorum'
          description: 'Highly available VMs are paused when the leases expire. Run "drover quorum show", and bring the unresponsive voters online.'

      - alert: DroverFencingOnHold
        expr: max by (job, subject) (drover_problem{kind="fencing_on_hold"})
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: 'An unresponsive node has not been fenced'
          description: 'The VMs of the node cannot fail over yet. Run "drover status" for the reason.'

      - alert: DroverNodeDown
        expr: max by (job, subject) (drover_problem{kind="node_down"})
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: 'Node {{ $labels.subject }} is isolated or down'
          description: 'Run "drover node show {{ $labels.subject }}". If the host is lost and its VMs have Hyper-V replicas, run "drover replica failover --node {{ $labels.subject }}".'

      - alert: DroverVmDown
        expr: max by (job, subject) (drover_problem{kind="vm_down"})
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: 'VM {{ $labels.subject }} is down'
          description: 'The VM should be running. Run "drover vm explain" for the reason.'

      - alert: DroverFencingDeviceFails
        expr: |
          sum by (job, device) (
            drover_fencing_request_seconds_count{result="failed"}
            unless drover_fencing_request_seconds_count offset 15m
            or increase(drover_fencing_request_seconds_count{result="failed"}[15m])
          ) > 0
        labels: {severity: warning}
        annotations:
          summary: 'A request to fencing device {{ $labels.device }} failed'
          description: 'Failovers wait for the lease to expire instead. Run "drover events" to see the error from the device.'

      - alert: DroverStorageLost
        expr: max by (job, subject) (drover_problem{kind="storage_lost"})
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: 'Storage {{ $labels.subject }} is unreachable'
          description: 'Run "drover status" to see which hosts are affected.'

      - alert: DroverStorageUnknown
        expr: max by (job, subject) (drover_problem{kind="storage_unknown"})
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: 'Storage {{ $labels.subject }} cannot be checked'
          description: 'Run "drover status" to see which hosts are affected, and whether access is denied.'

      - alert: DroverLocalVolumeFull
        expr: max by (job, subject) (drover_problem{kind="local_volume_full"})
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: 'The volume {{ $labels.subject }} is nearly full'
          description: 'Its VMs pause when it is full. Run "drover status" to see which they are.'

      - alert: DroverVmHung
        expr: max by (job, subject) (drover_problem{kind="vm_hung"})
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: 'VM {{ $labels.subject }} is unresponsive or Paused-Critical'
          description: 'Run "drover status" for the reason, and to see whether the VM will be reset.'

      - alert: DroverVmPaused
        expr: max by (job, subject) (drover_problem{kind="vm_paused"})
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: 'VM {{ $labels.subject }} is paused or saved'
          description: 'Resume the VM. If it should not be running, run "drover vm stop".'

      - alert: DroverVmUnsafe
        expr: max by (job, subject) (drover_problem{kind="vm_unsafe"})
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: 'VM {{ $labels.subject }} cannot fail over if its host fails'
          description: 'Run "drover validate" to see why no other host can run the VM.'

      - alert: DroverNodeUndrainable
        expr: max by (job, subject) (drover_problem{kind="node_undrainable"})
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: 'Node {{ $labels.subject }} cannot be drained'
          description: 'Run "drover validate" to see which VM would stay, and why.'

      - alert: DroverConflictingCopy
        expr: max by (job, subject) (drover_problem{kind="conflicting_copy"})
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: 'VM {{ $labels.subject }} has a conflicting copy'
          description: 'Run "drover status" to see both hosts. Turn one copy off, and choose the other with "drover vm keep".'

      - alert: DroverStaleRegistration
        expr: max by (job, subject) (drover_problem{kind="stale_registration"})
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: 'A stale registration prevents a VM from returning to a host: {{ $labels.subject }}'
          description: 'Run "drover status" to see why the registration has not been removed. Do not remove it with Remove-VM.'

      - alert: DroverFencingDeviceTest
        expr: max by (job, subject) (drover_problem{kind="fencing_device"})
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: 'The fencing device of node {{ $labels.subject }} fails its test'
          description: 'Failovers wait for the lease to expire instead. Run "drover status" to see the error from the device.'

      - alert: DroverVmUnmonitored
        expr: max by (job, subject) (drover_problem{kind="vm_unmonitored"})
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: 'The state of VM {{ $labels.subject }} is not known'
          description: 'The host of the VM is not reporting. Run "drover status".'

      - alert: DroverQuorumAtRisk
        expr: max by (job, subject) (drover_problem{kind="quorum_at_risk"})
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: 'The cluster will lose quorum if one more voter fails'
          description: 'Run "drover quorum show", and bring the unresponsive voters online.'

      - alert: DroverQuorumForced
        expr: max by (job, subject) (drover_problem{kind="quorum_forced"})
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: 'The quorum is still forced'
          description: 'Bring the missing nodes online, or evict them.'

      - alert: DroverDisarmed
        expr: max by (job, subject) (drover_problem{kind="disarmed"})
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: 'Automatic failover is still suspended'
          description: 'No VM fails over until you run "drover failover resume".'

      - alert: DroverClusterStopped
        expr: max by (job, subject) (drover_problem{kind="cluster_stopped"})
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: 'The cluster is still stopped'
          description: 'The VMs stay off until the hosts have restarted, or until you run "drover cluster start".'

      - alert: DroverVmKept
        expr: max by (job, subject) (drover_problem{kind="vm_kept"})
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: 'VM {{ $labels.subject }} is waiting for its host to leave maintenance mode'
          description: 'A drain saved the VM or shut it down. The VM starts again after "drover node resume".'

      - alert: DroverNodeQuarantined
        expr: max by (job, subject) (drover_problem{kind="node_quarantined"})
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: 'Node {{ $labels.subject }} is quarantined'
          description: 'The node has failed repeatedly. Fix the cause, then run "drover node clear-quarantine".'

      - alert: DroverNodeUnhealthy
        expr: max by (job, subject) (drover_problem{kind="node_unhealthy"})
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: 'Node {{ $labels.subject }} is unhealthy or cannot accept VMs'
          description: 'Run "drover node show {{ $labels.subject }}".'

      - alert: DroverDrainFailed
        expr: max by (job, subject) (drover_problem{kind="drain_failed"})
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: 'The drain of node {{ $labels.subject }} failed'
          description: 'VMs remain on the node. Run "drover op list" for the reason.'

      - alert: DroverDrainStuck
        expr: |
          max by (job, node) (drover_drain_remaining) > 0
          and max by (job, node) (drover_drain_remaining offset 30m) > 0
          and max by (job, node) (drover_drain_remaining) >= max by (job, node) (drover_drain_remaining offset 30m)
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: 'The drain of node {{ $labels.node }} has made no progress for 30 minutes'
          description: 'Run "drover status" to see what the drain is waiting for.'

      - alert: DroverMaintenanceStopped
        expr: max by (job, subject) (drover_problem{kind="maintenance_stopped"})
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: 'A rolling update stopped before all hosts were updated'
          description: 'Run "drover status" for the reason, and to see how to continue.'

      - alert: DroverMaintenanceFailed
        expr: max by (job, subject) (drover_problem{kind="maintenance_failed"})
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: 'The update of node {{ $labels.subject }} failed'
          description: 'The node is still in maintenance mode. Run "drover status" for the reason.'

      - alert: DroverUpdateMissed
        expr: max by (job, subject) (drover_problem{kind="update_missed"})
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: 'Node {{ $labels.subject }} was not updated'
          description: 'Run "drover rolling-update status" for the reason and the time of the last update.'

      - alert: DroverCredentialsExpiring
        expr: max by (job, subject) (drover_problem{kind="credentials_expiring"})
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: 'The credentials of {{ $labels.subject }} must be renewed'
          description: 'Run "drover status" for the date and the serial number.'

      - alert: DroverReplicationFailing
        expr: max by (job, subject) (drover_problem{kind="replication_failing"})
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: 'The replication of VM {{ $labels.subject }} is failing'
          description: 'Run "drover vm show" for the reason and a suggested cmdlet.'

      - alert: DroverReplicationUnknown
        expr: max by (job, subject) (drover_problem{kind="replication_unknown"})
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: 'The replication of VM {{ $labels.subject }} cannot be checked'
          description: 'Run "drover vm show" for the reason and a suggested cmdlet.'

      - alert: DroverRuleBroken
        expr: max by (job, subject) (drover_problem{kind="rule_broken"})
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: 'Rule {{ $labels.subject }} is violated'
          description: 'Run "drover rules list" for the reason.'

      - alert: DroverNoSpareRoom
        expr: max by (job) (drover_problem{kind="no_spare_room"})
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: 'The cluster has less spare capacity than placement.spareHosts requires'
          description: 'Run "drover capacity" to see which host failures would leave VMs down.'

      - alert: DroverNodeAway
        expr: max by (job, subject) (drover_problem{kind="node_away"})
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: 'Node {{ $labels.subject }} has been offline for an hour after its drain'
          description: 'Start the node, or evict it with "drover node remove".'

      - alert: DroverClockSkew
        expr: max by (job, subject) (drover_problem{kind="clock_skew"})
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: 'The clock of node {{ $labels.subject }} is out of sync'
          description: 'Correct the clock, and restart the agent on that node.'

      - alert: DroverPathBroken
        expr: max by (job, subject) (drover_problem{kind="path_broken"})
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: 'The heartbeat network path from {{ $labels.subject }} is down'
          description: 'Leases are still renewed over the other networks. Repair this network to restore redundancy.'

      - alert: DroverProbesBlocked
        expr: max by (job, subject) (drover_problem{kind="probes_blocked"})
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: 'No probe reaches {{ $labels.subject }}'
          description: 'If this host fails, its VMs wait until their disks are free. Let the voters through its firewall.'

      - alert: DroverAlertsUndelivered
        expr: max by (job, subject) (drover_problem{kind="alerts_undelivered"})
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: 'Alerts do not reach {{ $labels.subject }}'
          description: 'Run "drover status" to see the answer of its server.'

      - alert: DroverNoColdStart
        expr: max by (job, subject) (drover_problem{kind="no_cold_start"})
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: 'No VM would start after a power failure'
          description: 'Run "drover status" for the reason.'

      - alert: DroverVmUnprotected
        expr: max by (job, subject) (drover_problem{kind="vm_unprotected"})
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: 'VM {{ $labels.subject }} is not highly available'
          description: 'Run "drover vm show" to see the placement constraints that prevent a failover.'

      - alert: DroverWindowsCluster
        expr: max by (job, subject) (drover_problem{kind="windows_cluster"})
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: 'The Windows failover cluster of node {{ $labels.subject }} needs attention'
          description: 'Run "drover status" to see the nodes, roles and volumes of that cluster.'

      - alert: DroverWindowsClusterDegraded
        expr: max by (job, subject) (drover_problem{kind="windows_cluster_degraded"})
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: 'A Windows failover cluster is degraded: {{ $labels.subject }}'
          description: 'A node, a role, a volume, the storage, the witness or a network has failed. Run "drover status" to see what to do.'

      - alert: DroverNodeTooOld
        expr: max by (job, subject) (drover_problem{kind="node_too_old"})
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: 'The Drover version on node {{ $labels.subject }} is too old for the cluster'
          description: 'Upgrade Drover on that node.'

      - alert: DroverUnreadableRecord
        expr: max by (job, subject) (drover_problem{kind="unreadable_record"})
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: 'The coordinator cannot read {{ $labels.subject }}'
          description: 'Upgrade Drover on all nodes.'

      - alert: DroverOtherProblem
        expr: max by (job, subject) (drover_problem{kind="other"})
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: 'The cluster reports a problem: {{ $labels.subject }}'
          description: 'Run "drover status".'

      - alert: DroverAgentUnreachable
        expr: up{job=~"drover.*"} == 0 and on (job) max by (job) (up) == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: 'Prometheus cannot reach agent {{ $labels.instance }}'
          description: 'Check the agent service, and the "http" address in its configuration.'

      - alert: DroverCoordinatorFlaps
        expr: sum by (job) (increase(drover_elections_won_total[15m])) > 3
        labels: {severity: warning}
        annotations:
          summary: 'The coordinator is changing frequently'
          description: 'Check the network between the nodes, and the disks of the ZooKeeper servers.'

      - alert: DroverMixedVersions
        expr: count by (job) (count by (job, version) (drover_build_info)) > 1
        for: 1d
        labels: {severity: warning}
        annotations:
          summary: 'The agents have had different versions for a day'
          description: 'Run "drover upgrade status" to see the version of each node.'

      - alert: DroverNotificationsFail
        expr: increase(drover_notifications_total{result="failed"}[10m]) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: 'Agent {{ $labels.instance }} cannot send its notifications'
          description: 'Run "drover notify test" on that node.'
