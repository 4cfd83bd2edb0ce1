# Alerts for Drover, one job for each cluster. Test them with: promtool test rules drover.rules.test.yml
groups:
  - name: drover
    rules:
      - alert: DroverUnreachable
        expr: max by (job) (up{job=~"drover.*"}) == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: 'No agent answers Prometheus'
          description: 'Check the hosts, the network and the certificate of Prometheus.'

      - alert: DroverNoCoordinator
        expr: sum by (job) (drover_coordinator) == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: 'No agent that Prometheus reaches is the coordinator'
          description: 'Without one, no VM fails over. Run "drover status", and bring back a majority of the nodes.'

      - alert: DroverNoQuorum
        expr: max by (job, subject) (drover_problem{kind="no_quorum"})
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: 'Too few voters answer'
          description: 'VMs pause when their leases end. "drover quorum show" names the voters to bring back.'

      - alert: DroverFencingOnHold
        expr: max by (job, subject) (drover_problem{kind="fencing_on_hold"})
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: 'A silent node is not fenced'
          description: 'Its VMs are not restarted. "drover status" says why.'

      - alert: DroverNodeDown
        expr: max by (job, subject) (drover_problem{kind="node_down"})
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: 'Node {{ $labels.subject }} is isolated or down'
          description: 'Run "drover node show {{ $labels.subject }}".'

      - alert: DroverVmDown
        expr: max by (job, subject) (drover_problem{kind="vm_down"})
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: 'VM {{ $labels.subject }} should run, and does not'
          description: '"drover vm explain" says why.'

      - alert: DroverFencingDeviceFails
        expr: |
          sum by (job, device) (
            drover_fencing_request_seconds_count{result="failed"}
            unless drover_fencing_request_seconds_count offset 15m
            or increase(drover_fencing_request_seconds_count{result="failed"}[15m])
          ) > 0
        labels: {severity: warning}
        annotations:
          summary: 'Fencing device {{ $labels.device }} did not take an order'
          description: 'Failovers wait for the lease instead. "drover events" has the answer of the device.'

      - alert: DroverStorageLost
        expr: max by (job, subject) (drover_problem{kind="storage_lost"})
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: 'Storage {{ $labels.subject }} is not reached'
          description: '"drover status" names the hosts that have lost it.'

      - alert: DroverStorageUnknown
        expr: max by (job, subject) (drover_problem{kind="storage_unknown"})
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: 'Storage {{ $labels.subject }} cannot be checked'
          description: '"drover status" names the hosts, and says whether access is denied.'

      - alert: DroverVmHung
        expr: max by (job, subject) (drover_problem{kind="vm_hung"})
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: 'VM {{ $labels.subject }} is silent or stalled'
          description: '"drover status" says why, and whether it will be reset.'

      - alert: DroverVmPaused
        expr: max by (job, subject) (drover_problem{kind="vm_paused"})
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: 'VM {{ $labels.subject }} is paused or saved'
          description: 'Resume it, or tell the cluster with "drover vm stop".'

      - alert: DroverVmUnsafe
        expr: max by (job, subject) (drover_problem{kind="vm_unsafe"})
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: 'VM {{ $labels.subject }} could not fail over'
          description: '"drover validate" says what the other hosts lack.'

      - alert: DroverConflictingCopy
        expr: max by (job, subject) (drover_problem{kind="conflicting_copy"})
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: 'VM {{ $labels.subject }} has a conflicting copy'
          description: '"drover status" names both hosts. Turn one copy off, and choose the other with "drover vm keep".'

      - alert: DroverStaleRegistration
        expr: max by (job, subject) (drover_problem{kind="stale_registration"})
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: 'A host cannot take a VM back, because of a stale registration: {{ $labels.subject }}'
          description: '"drover status" says why the host keeps it. Do not run Remove-VM on it.'

      - alert: DroverFencingDeviceTest
        expr: max by (job, subject) (drover_problem{kind="fencing_device"})
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: 'The fencing device of node {{ $labels.subject }} fails its test'
          description: 'Failovers wait for the lease instead. "drover status" has the answer of the device.'

      - alert: DroverVmUnmonitored
        expr: max by (job, subject) (drover_problem{kind="vm_unmonitored"})
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: 'The state of VM {{ $labels.subject }} is not known'
          description: 'Its node does not report. Run "drover status".'

      - alert: DroverQuorumAtRisk
        expr: max by (job, subject) (drover_problem{kind="quorum_at_risk"})
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: 'The loss of one more voter stops the cluster'
          description: '"drover quorum show" names the voters to bring back.'

      - alert: DroverQuorumForced
        expr: max by (job, subject) (drover_problem{kind="quorum_forced"})
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: 'The quorum is still forced'
          description: 'Bring the missing nodes back, or remove them.'

      - alert: DroverDisarmed
        expr: max by (job, subject) (drover_problem{kind="disarmed"})
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: 'The cluster is still disarmed'
          description: 'No VM fails over until "drover arm".'

      - alert: DroverClusterStopped
        expr: max by (job, subject) (drover_problem{kind="cluster_stopped"})
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: 'The cluster is still stopped'
          description: 'No VM runs until its hosts have restarted, or until "drover cluster start".'

      - alert: DroverVmKept
        expr: max by (job, subject) (drover_problem{kind="vm_kept"})
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: 'VM {{ $labels.subject }} still waits for its host'
          description: 'A drain has saved it or shut it down. It runs again after "drover node resume".'

      - alert: DroverNodeQuarantined
        expr: max by (job, subject) (drover_problem{kind="node_quarantined"})
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: 'Node {{ $labels.subject }} is quarantined'
          description: 'It was lost too often. Mend the cause, then run "drover node clear-quarantine".'

      - alert: DroverNodeUnhealthy
        expr: max by (job, subject) (drover_problem{kind="node_unhealthy"})
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: 'Node {{ $labels.subject }} is unhealthy or takes no VMs'
          description: 'Run "drover node show {{ $labels.subject }}".'

      - alert: DroverDrainFailed
        expr: max by (job, subject) (drover_problem{kind="drain_failed"})
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: 'The drain of node {{ $labels.subject }} failed'
          description: 'VMs are left on it. "drover op list" says why.'

      - alert: DroverDrainStuck
        expr: |
          max by (job, node) (drover_drain_remaining) > 0
          and max by (job, node) (drover_drain_remaining offset 30m) > 0
          and max by (job, node) (drover_drain_remaining) >= max by (job, node) (drover_drain_remaining offset 30m)
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: 'No VM has left node {{ $labels.node }} for 30 minutes of its drain'
          description: '"drover status" says what the drain waits for.'

      - alert: DroverMaintenanceStopped
        expr: max by (job, subject) (drover_problem{kind="maintenance_stopped"})
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: 'A maintenance run has stopped before its last host'
          description: '"drover status" says why, and how to go on.'

      - alert: DroverMaintenanceFailed
        expr: max by (job, subject) (drover_problem{kind="maintenance_failed"})
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: 'The update of node {{ $labels.subject }} failed'
          description: 'It is still out of service. "drover status" says why.'

      - alert: DroverUpdateMissed
        expr: max by (job, subject) (drover_problem{kind="update_missed"})
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: 'Node {{ $labels.subject }} was not updated'
          description: '"drover maintenance status" says why, and when it was last updated.'

      - alert: DroverReplicationFailing
        expr: max by (job, subject) (drover_problem{kind="replication_failing"})
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: 'The replica of VM {{ $labels.subject }} is not kept current'
          description: '"drover vm show" says why, and which cmdlet helps.'

      - alert: DroverReplicationUnknown
        expr: max by (job, subject) (drover_problem{kind="replication_unknown"})
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: 'The replication of VM {{ $labels.subject }} cannot be checked'
          description: '"drover vm show" says why, and which cmdlet helps.'

      - alert: DroverRuleBroken
        expr: max by (job, subject) (drover_problem{kind="rule_broken"})
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: 'Rule {{ $labels.subject }} does not hold'
          description: '"drover rules list" says why.'

      - alert: DroverNoSpareRoom
        expr: max by (job) (drover_problem{kind="no_spare_room"})
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: 'The room that placement.spareHosts keeps is gone'
          description: '"drover capacity" says which failure would leave VMs without room.'

      - alert: DroverNodeAway
        expr: max by (job, subject) (drover_problem{kind="node_away"})
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: 'Node {{ $labels.subject }} has been away for an hour after its drain'
          description: 'Start it, or remove it with "drover node remove".'

      - alert: DroverClockSkew
        expr: max by (job, subject) (drover_problem{kind="clock_skew"})
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: 'The clock of node {{ $labels.subject }} is off'
          description: 'Set it, and start the agent there again.'

      - alert: DroverPathBroken
        expr: max by (job, subject) (drover_problem{kind="path_broken"})
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: 'The way from {{ $labels.subject }} is broken'
          description: 'Leases are renewed over the other networks. Repair this one before they fail too.'

      - alert: DroverNoColdStart
        expr: max by (job, subject) (drover_problem{kind="no_cold_start"})
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: 'No VM would start after a power failure'
          description: '"drover status" says why.'

      - alert: DroverVmUnprotected
        expr: max by (job, subject) (drover_problem{kind="vm_unprotected"})
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: 'VM {{ $labels.subject }} could not fail over'
          description: '"drover vm show" says what binds it to its host.'

      - alert: DroverWindowsCluster
        expr: max by (job, subject) (drover_problem{kind="windows_cluster"})
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: 'The Windows cluster of node {{ $labels.subject }} needs attention'
          description: '"drover status" shows its nodes, roles and volumes.'

      - alert: DroverNodeTooOld
        expr: max by (job, subject) (drover_problem{kind="node_too_old"})
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: 'Node {{ $labels.subject }} is too old for the cluster'
          description: 'Upgrade Drover there.'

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
          summary: 'The status says: {{ $labels.subject }}'
          description: 'Run "drover status".'

      - alert: DroverAgentUnreachable
        expr: up{job=~"drover.*"} == 0 and on (job) max by (job) (up) == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: 'Agent {{ $labels.instance }} does not answer Prometheus'
          description: 'Check its service, and "http" in its configuration.'

      - alert: DroverCoordinatorFlaps
        expr: sum by (job) (increase(drover_elections_won_total[15m])) > 3
        labels: {severity: warning}
        annotations:
          summary: 'The coordinator changes again and again'
          description: 'Check the network between the nodes, and the disks of the ZooKeeper servers.'

      - alert: DroverMixedVersions
        expr: count by (job) (count by (job, version) (drover_build_info)) > 1
        for: 1d
        labels: {severity: warning}
        annotations:
          summary: 'The agents have had different versions for a day'
          description: '"drover upgrade status" lists them.'

      - alert: DroverNotificationsFail
        expr: increase(drover_notifications_total{result="failed"}[10m]) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: 'Agent {{ $labels.instance }} cannot send its notifications'
          description: 'Run "drover notify test" there.'
