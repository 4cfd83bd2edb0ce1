# Samples are a minute apart. Each test lists all alerts that fire, so it also shows which stay silent.
rule_files: [drover.rules.yml]
evaluation_interval: 1m

tests:
  - name: a healthy cluster and another job that is down
    interval: 1m
    input_series:
      - {series: 'up{job="drover", instance="a"}', values: 1x60}
      - {series: 'up{job="drover", instance="b"}', values: 1x60}
      - {series: 'up{job="web", instance="c"}', values: 0x60}
      - {series: 'drover_coordinator{job="drover", instance="a"}', values: 1x60}
      - {series: 'drover_coordinator{job="drover", instance="b"}', values: 0x60}
      - {series: 'drover_elections_won_total{job="drover", instance="a"}', values: 1x60}
      - {series: 'drover_drain_remaining{job="drover", instance="a", node="hv1"}', values: 0x60}
      - {series: 'drover_notifications_total{job="drover", instance="a", result="failed"}', values: 3x60}
    promql_expr_test:
      - expr: &firing count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 1h
        exp_samples: []

  - name: one agent is lost, then the coordinator, then all
    interval: 1m
    input_series:
      - {series: 'up{job="drover", instance="a"}', values: 1x9 0x9}
      - {series: 'up{job="drover", instance="b"}', values: 1x14 0x4}
      - {series: 'up{job="drover", instance="c"}', values: 0x19}
      - {series: 'drover_coordinator{job="drover", instance="a"}', values: 1x9 stale}
      - {series: 'drover_coordinator{job="drover", instance="b"}', values: 0x14 stale}
    promql_expr_test:
      - expr: *firing
        eval_time: 4m
        exp_samples: []
      - expr: *firing
        eval_time: 10m
        exp_samples:
          - {labels: '{alertname="DroverAgentUnreachable"}', value: 1}
      - expr: *firing
        eval_time: 11m
        exp_samples:
          - {labels: '{alertname="DroverAgentUnreachable"}', value: 1}
          - {labels: '{alertname="DroverNoCoordinator"}', value: 1}
      - expr: *firing
        eval_time: 16m
        exp_samples:
          - {labels: '{alertname="DroverUnreachable"}', value: 1}

  - name: what stops VMs fires soon
    interval: 1m
    input_series:
      - {series: 'drover_problem{job="drover", instance="a", kind="no_quorum"}', values: 1x5}
      - {series: 'drover_problem{job="drover", instance="a", kind="fencing_on_hold"}', values: 1x5}
      - {series: 'drover_problem{job="drover", instance="a", kind="vm_down", subject="SQL 01"}', values: 1x5}
      - {series: 'drover_problem{job="drover", instance="a", kind="node_quarantined", subject="hv2"}', values: 1x5}
      - {series: 'drover_problem{job="drover", instance="a", kind="drain_failed", subject="hv3"}', values: 1x5}
    promql_expr_test:
      - expr: *firing
        eval_time: 0m
        exp_samples: []
      - expr: *firing
        eval_time: 2m
        exp_samples:
          - {labels: '{alertname="DroverNoQuorum"}', value: 1}
          - {labels: '{alertname="DroverFencingOnHold"}', value: 1}
          - {labels: '{alertname="DroverVmDown"}', value: 1}
          - {labels: '{alertname="DroverNodeQuarantined"}', value: 1}
          - {labels: '{alertname="DroverDrainFailed"}', value: 1}

  - name: a patch night that went wrong fires soon
    interval: 1m
    input_series:
      - {series: 'drover_problem{job="drover", instance="a", kind="maintenance_stopped"}', values: 1x5}
      - {series: 'drover_problem{job="drover", instance="a", kind="maintenance_failed", subject="hv2"}', values: 1x5}
      - {series: 'drover_problem{job="drover", instance="a", kind="update_missed", subject="hv3"}', values: 1x5}
    promql_expr_test:
      - expr: *firing
        eval_time: 0m
        exp_samples: []
      - expr: *firing
        eval_time: 1m
        exp_samples:
          - {labels: '{alertname="DroverMaintenanceStopped"}', value: 1}
          - {labels: '{alertname="DroverMaintenanceFailed"}', value: 1}
          - {labels: '{alertname="DroverUpdateMissed"}', value: 1}

  - name: a degraded Windows cluster fires once it has outlasted a retry
    interval: 1m
    input_series:
      - {series: 'drover_problem{job="drover", instance="a", kind="windows_cluster_degraded", subject="role sql1 of WIN"}', values: 1x5}
    promql_expr_test:
      - expr: *firing
        eval_time: 1m
        exp_samples: []
      - expr: *firing
        eval_time: 2m
        exp_samples:
          - {labels: '{alertname="DroverWindowsClusterDegraded"}', value: 1}

  - name: expiring credentials fire
    interval: 1m
    input_series:
      - {series: 'drover_problem{job="drover", instance="a", kind="credentials_expiring", subject="ups"}', values: 1x5}
    promql_expr_test:
      - expr: *firing
        eval_time: 1m
        exp_samples:
          - {labels: '{alertname="DroverCredentialsExpiring"}', value: 1}

  - name: replication gets its longest interval to recover
    interval: 1m
    input_series:
      - {series: 'drover_problem{job="drover", instance="a", kind="replication_failing", subject="db"}', values: 1x20}
      - {series: 'drover_problem{job="drover", instance="a", kind="replication_unknown", subject="web"}', values: 1x20}
    promql_expr_test:
      - expr: *firing
        eval_time: 14m
        exp_samples: []
      - expr: *firing
        eval_time: 15m
        exp_samples:
          - {labels: '{alertname="DroverReplicationFailing"}', value: 1}
          - {labels: '{alertname="DroverReplicationUnknown"}', value: 1}

  - name: other problems must last
    interval: 1m
    input_series:
      - {series: 'drover_problem{job="drover", instance="a", kind="vm_unmonitored", subject="vm1"}', values: 1x5 stale}
      - {series: 'drover_problem{job="drover", instance="a", kind="quorum_at_risk"}', values: 1x5 stale}
      - {series: 'drover_problem{job="drover", instance="a", kind="node_unhealthy", subject="hv1"}', values: 1x5 stale}
      - {series: 'drover_problem{job="drover", instance="a", kind="clock_skew", subject="hv1"}', values: 1x5 stale}
      - {series: 'drover_problem{job="drover", instance="a", kind="path_broken", subject="hv1 to hv2 at 10.0.1.2"}', values: 1x5 stale}
      - {series: 'drover_problem{job="drover", instance="a", kind="probes_blocked", subject="hv1"}', values: 1x5 stale}
      - {series: 'drover_problem{job="drover", instance="a", kind="alerts_undelivered", subject="oncall"}', values: 1x5 stale}
      - {series: 'drover_problem{job="drover", instance="a", kind="no_cold_start"}', values: 1x5 stale}
      - {series: 'drover_problem{job="drover", instance="a", kind="vm_unprotected", subject="vm1"}', values: 1x5 stale}
      - {series: 'drover_problem{job="drover", instance="a", kind="windows_cluster", subject="hv1"}', values: 1x5 stale}
      - {series: 'drover_problem{job="drover", instance="a", kind="node_too_old", subject="hv1"}', values: 1x5 stale}
      - {series: 'drover_problem{job="drover", instance="a", kind="unreadable_record", subject="vms/vm1"}', values: 1x5 stale}
      - {series: 'drover_problem{job="drover", instance="a", kind="other", subject="something new"}', values: 1x5 stale}
      - {series: 'drover_problem{job="drover", instance="a", kind="rule_broken", subject="apart"}', values: 1x60}
      - {series: 'drover_problem{job="drover", instance="a", kind="no_spare_room"}', values: 1x60}
      - {series: 'drover_problem{job="drover", instance="a", kind="node_away", subject="hv1"}', values: 1x60}
      - {series: 'drover_problem{job="drover", instance="a", kind="disarmed"}', values: 1x60}
      - {series: 'drover_problem{job="drover", instance="a", kind="cluster_stopped"}', values: 1x60}
      - {series: 'drover_problem{job="drover", instance="a", kind="vm_kept", subject="vm1"}', values: 1x60}
      - {series: 'drover_problem{job="drover", instance="a", kind="quorum_forced"}', values: 1x60}
    promql_expr_test:
      - expr: *firing
        eval_time: 4m
        exp_samples: []
      - expr: *firing
        eval_time: 5m
        exp_samples:
          - {labels: '{alertname="DroverVmUnmonitored"}', value: 1}
          - {labels: '{alertname="DroverQuorumAtRisk"}', value: 1}
          - {labels: '{alertname="DroverNodeUnhealthy"}', value: 1}
          - {labels: '{alertname="DroverClockSkew"}', value: 1}
          - {labels: '{alertname="DroverPathBroken"}', value: 1}
          - {labels: '{alertname="DroverProbesBlocked"}', value: 1}
          - {labels: '{alertname="DroverAlertsUndelivered"}', value: 1}
          - {labels: '{alertname="DroverNoColdStart"}', value: 1}
          - {labels: '{alertname="DroverVmUnprotected"}', value: 1}
          - {labels: '{alertname="DroverWindowsCluster"}', value: 1}
          - {labels: '{alertname="DroverNodeTooOld"}', value: 1}
          - {labels: '{alertname="DroverUnreadableRecord"}', value: 1}
          - {labels: '{alertname="DroverOtherProblem"}', value: 1}
      - expr: *firing
        eval_time: 59m
        exp_samples:
          - {labels: '{alertname="DroverRuleBroken"}', value: 1}
          - {labels: '{alertname="DroverNoSpareRoom"}', value: 1}
      - expr: *firing
        eval_time: 1h
        exp_samples:
          - {labels: '{alertname="DroverRuleBroken"}', value: 1}
          - {labels: '{alertname="DroverNoSpareRoom"}', value: 1}
          - {labels: '{alertname="DroverDisarmed"}', value: 1}
          - {labels: '{alertname="DroverClusterStopped"}', value: 1}
          - {labels: '{alertname="DroverVmKept"}', value: 1}
          - {labels: '{alertname="DroverNodeAway"}', value: 1}
          - {labels: '{alertname="DroverQuorumForced"}', value: 1}

  - name: an alert outlasts a change of the coordinator
    interval: 1m
    input_series:
      - {series: 'drover_problem{job="drover", instance="a", kind="node_down", subject="hv3"}', values: 1x2 stale}
      - {series: 'drover_problem{job="drover", instance="b", kind="node_down", subject="hv3"}', values: _x3 1x2 stale}
    promql_expr_test:
      - expr: *firing
        eval_time: 3m
        exp_samples:
          - {labels: '{alertname="DroverNodeDown"}', value: 1}
      - expr: *firing
        eval_time: 6m
        exp_samples: []
    alert_rule_test:
      - eval_time: 3m
        alertname: DroverNodeDown
        exp_alerts:
          - exp_labels: {job: drover, subject: hv3, severity: critical}
            exp_annotations:
              summary: Node hv3 is isolated or down
              description: Run "drover node show hv3". If the host is lost and its VMs have Hyper-V replicas, run "drover replica failover --node hv3".

  - name: a slow drain is not stuck, but one that stands still is
    interval: 1m
    input_series:
      - {series: 'drover_drain_remaining{job="drover", instance="a", node="hv1"}', values: 0x40 60-1x40 20x40}
    promql_expr_test:
      - expr: *firing
        eval_time: 45m
        exp_samples: []
      - expr: *firing
        eval_time: 100m
        exp_samples: []
      - expr: *firing
        eval_time: 115m
        exp_samples:
          - {labels: '{alertname="DroverDrainStuck"}', value: 1}

  - name: the very first failure of a fencing device counts, and so does the next
    interval: 1m
    input_series:
      - {series: 'drover_fencing_request_seconds_count{job="drover", instance="a", device="bmc", result="failed"}', values: _x20 1x29 2x5}
      - {series: 'drover_fencing_request_seconds_count{job="drover", instance="a", device="pdu", result="taken"}', values: 0+1x55}
    promql_expr_test:
      - expr: *firing
        eval_time: 19m
        exp_samples: []
      - expr: *firing
        eval_time: 20m
        exp_samples:
          - {labels: '{alertname="DroverFencingDeviceFails"}', value: 1}
      - expr: *firing
        eval_time: 40m
        exp_samples: []
      - expr: *firing
        eval_time: 51m
        exp_samples:
          - {labels: '{alertname="DroverFencingDeviceFails"}', value: 1}

  - name: what is down is told before what is at risk
    interval: 1m
    input_series:
      - {series: 'drover_problem{job="drover", instance="a", kind="storage_lost", subject="x"}', values: 1x15}
      - {series: 'drover_problem{job="drover", instance="a", kind="vm_hung", subject="x"}', values: 1x15}
      - {series: 'drover_problem{job="drover", instance="a", kind="fencing_device", subject="x"}', values: 1x15}
      - {series: 'drover_problem{job="drover", instance="a", kind="vm_paused", subject="x"}', values: 1x15}
      - {series: 'drover_problem{job="drover", instance="a", kind="vm_unsafe", subject="x"}', values: 1x15}
      - {series: 'drover_problem{job="drover", instance="a", kind="node_undrainable", subject="x"}', values: 1x15}
      - {series: 'drover_problem{job="drover", instance="a", kind="storage_unknown", subject="x"}', values: 1x15}
      - {series: 'drover_problem{job="drover", instance="a", kind="local_volume_full", subject="x"}', values: 1x15}
      - {series: 'drover_problem{job="drover", instance="a", kind="stale_registration", subject="x"}', values: 1x15}
    promql_expr_test:
      - expr: *firing
        eval_time: 1m
        exp_samples:
          - {labels: '{alertname="DroverStorageLost"}', value: 1}
          - {labels: '{alertname="DroverVmHung"}', value: 1}
      - expr: *firing
        eval_time: 15m
        exp_samples:
          - {labels: '{alertname="DroverStorageLost"}', value: 1}
          - {labels: '{alertname="DroverVmHung"}', value: 1}
          - {labels: '{alertname="DroverFencingDeviceTest"}', value: 1}
          - {labels: '{alertname="DroverVmPaused"}', value: 1}
          - {labels: '{alertname="DroverVmUnsafe"}', value: 1}
          - {labels: '{alertname="DroverNodeUndrainable"}', value: 1}
          - {labels: '{alertname="DroverStorageUnknown"}', value: 1}
          - {labels: '{alertname="DroverLocalVolumeFull"}', value: 1}
          - {labels: '{alertname="DroverStaleRegistration"}', value: 1}

  - name: a conflicting copy alerts after a minute
    interval: 1m
    input_series:
      - {series: 'drover_problem{job="drover", instance="a", kind="conflicting_copy", subject="db"}', values: 1x2}
    promql_expr_test:
      - expr: *firing
        eval_time: 1m
        exp_samples:
          - {labels: '{alertname="DroverConflictingCopy"}', value: 1}

  - name: elections count over all agents
    interval: 1m
    input_series:
      - {series: 'drover_elections_won_total{job="drover", instance="a"}', values: 0x15 1 1 2x5}
      - {series: 'drover_elections_won_total{job="drover", instance="b"}', values: 0x16 1 1 2x5}
    promql_expr_test:
      - expr: *firing
        eval_time: 17m
        exp_samples: []
      - expr: *firing
        eval_time: 20m
        exp_samples:
          - {labels: '{alertname="DroverCoordinatorFlaps"}', value: 1}

  - name: notifications fail for long
    interval: 1m
    input_series:
      - {series: 'drover_notifications_total{job="drover", instance="a", result="failed"}', values: 0+1x20}
    promql_expr_test:
      - expr: *firing
        eval_time: 10m
        exp_samples: []
      - expr: *firing
        eval_time: 20m
        exp_samples:
          - {labels: '{alertname="DroverNotificationsFail"}', value: 1}

  - name: an upgrade is left half done
    interval: 1m
    input_series:
      - {series: 'drover_build_info{job="drover", instance="a", version="1"}', values: 1x1440}
      - {series: 'drover_build_info{job="drover", instance="b", version="2"}', values: 1x1440}
    promql_expr_test:
      - expr: *firing
        eval_time: 23h
        exp_samples: []
      - expr: *firing
        eval_time: 1d
        exp_samples:
          - {labels: '{alertname="DroverMixedVersions"}', value: 1}
