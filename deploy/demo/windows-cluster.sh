# shellcheck shell=bash disable=SC2154 # deploy/quickstart sets the variables
# What deploy/quickstart --windows-cluster shows: an evacuation and a rolling update of two emulated nodes of a Windows
# failover cluster. Each claim is checked against what the hosts and the guests say.

windows_says() { ask_hosts GET cluster/state | grep -qx "$1"; } # LINE
runs_exactly() { [[ $(vms_on "$1" RUNNING) == "$2" ]]; }        # NODE VMS
has_fault() { ! is_healthy && grep -im1 'hardware' "$work/status" >"$work/fault"; }

update_status() { "$drover" maintenance status --timeout 5s >"$work/update" 2>&1; }
has_update_ended() { update_status; grep -qE '^node. +(Failed|Skipped)|^node2 +Done' "$work/update"; }
shows_refusal() { update_status; grep -i 'degraded' "$work/update" >"$work/refusal" || has_update_ended; }

# Waits until Windows has resumed a node, and its roles are back.
expect_back_in_service() { # NODE ROLES
    await windows_says "node ${1/node/HV} UP" || die "Windows has not resumed $1: $("$drover" status 2>&1)"
    await runs_exactly "$1" "$2" || die "$1 did not get $2 back: $(ask_hosts GET cluster/state)"
}

# Long enough to outlast the return of a host on a busy machine, so that the next pause is really refused.
repair_seconds=90
show_windows_cluster() {
    local first second begun evacuation node
    nodes=(node1 node2) hyperv_vms=4
    say "starting two agents on the nodes of an emulated Windows failover cluster, with $hyperv_vms roles"
    echo "Windows has its witness; Drover has none"
    # The update installs nothing, and exits with the code that asks for a reboot.
    start_cluster --windows-cluster --roles $hyperv_vms \
        --update-command "echo \$DROVER_NODE >>${cluster@Q}/updated; exit 194" \
        --reboot-command "${root@Q}/deploy/demo/reboot-host ${cluster@Q} \$DROVER_NODE"
    expect_all_to_run 0
    first=$(vms_on node1 RUNNING) second=$(vms_on node2 RUNNING)
    await is_healthy || die "the cluster did not become healthy: $(cat "$work/status")"

    say "node1 logs a fatal hardware error: Drover has Windows move its roles away"
    begun=$SECONDS
    tell_hosts 'host/event?host=hv1&source=Microsoft-Windows-WHEA-Logger&code=18'
    await has_no_vms node1 || die "node1 was not evacuated: $("$drover" status 2>&1)"
    evacuation=$((SECONDS - begun))
    windows_says 'node HV1 PAUSED' || fail "Windows has not paused node1"
    await has_fault || fail "the status does not show the hardware fault"
    cat "$work/fault"
    expect_all_to_run 0

    say "node1 is repaired: once its fault is cleared, Drover resumes it"
    run "$drover" node clear-faults node1 --yes --reason quickstart
    expect_back_in_service node1 "$first"
    expect_all_to_run 0
    await is_healthy || die "the cluster did not become healthy: $(cat "$work/status")"

    say "updating both hosts; after each reboot, Windows repairs its storage for $repair_seconds s"
    tell_hosts "cluster?repair=$repair_seconds"
    "$drover" maintenance start --nodes node1,node2 --yes --reason quickstart || die "the rolling update did not start"
    await windows_says 'repairing true' || die "node1 was not rebooted: $("$drover" maintenance status 2>&1)"
    say "node1 has rebooted; Windows refuses to pause node2 until the repair has ended, and Drover waits"
    await shows_refusal
    [[ -s $work/refusal ]] || fail "the rolling update did not show that it waits for the repair"
    cat "$work/update"
    await has_update_ended || die "the rolling update did not end: $(cat "$work/update")"
    say "the rolling update has ended"
    cat "$work/update"
    for node in "${nodes[@]}"; do
        grep -qE "^$node +Done" "$work/update" || die "$node was not updated$failed"
        ask_hosts GET boots | grep -qx "${node/node/HV} 2" || fail "$node did not reboot exactly once"
    done
    [[ $(xargs <"$cluster/updated") == "${nodes[*]}" ]] || fail "the update command did not run once on each host"
    expect_back_in_service node1 "$first"
    expect_back_in_service node2 "$second"
    expect_all_to_run 0
    ask_hosts GET touches >"$work/touches" || fail "the hosts do not say who changed their VMs"
    ! grep CALLER "$work/touches" || fail "Drover has changed a role itself"
    # A cluster that stays can be drained at once.
    tell_hosts 'cluster?repair=0'
    show_healthy_cluster

    [[ -z $failed ]] || return 0
    say "results, verified against the guests' disks"
    echo "hardware fault  $(wc -w <<<"$first") roles live migrated in $evacuation s, and back after the repair"
    echo "rolling update  2 hosts updated and rebooted, the second only after the storage repair"
    echo "roles           none restarted, no lost writes"
}
