# shellcheck shell=bash disable=SC2154 # deploy/quickstart sets the variables
# What deploy/quickstart --hyperv shows: a drain, a failover and a return on emulated Hyper-V hosts. Each claim is checked
# against what the hosts and the guests say, and not against Drover's own reports.

show_hyperv() {
    local own count vm begun took
    hyperv_vms=6
    say "starting three agents on emulated Hyper-V hosts, with $hyperv_vms VMs on a share"
    start_cluster --vms $hyperv_vms
    expect_all_to_run 0
    own=$(vms_on node1 RUNNING)
    count=$(wc -w <<<"$own")
    [[ $count -gt 0 ]] || die "node1 runs no VM"

    say "draining node1: its VMs are live migrated to the other hosts"
    run "$drover" node drain node1 --wait --yes --reason quickstart
    expect_all_to_run 0
    has_no_vms node1 || fail "node1 still has VMs"
    say "resuming node1, with immediate failback of its VMs"
    run "$drover" node resume node1 --failback immediate --wait --yes --reason quickstart
    expect_all_to_run 0
    [[ $(vms_on node1 RUNNING) == "$own" ]] || fail "node1 did not get $own back"
    await is_healthy || die "the cluster did not become healthy: $(cat "$work/status")"

    say "node1 loses power: when its lease of $lease expires, its VMs fail over to the other hosts"
    begun=$SECONDS
    kill_host node1
    switch_power off node1
    await all_vms_run || die "the VMs of node1 did not fail over: $("$drover" status 2>&1)"
    took=$((SECONDS - begun))
    expect_all_to_run "$count"

    say "node1 restarts, and Drover removes its stale registrations automatically"
    switch_power on node1
    start_host node1
    await has_no_vms node1 || fail "node1 keeps its stale registrations"
    await is_healthy || fail "the cluster did not become healthy by itself"
    say "this script now migrates the VMs back to node1, with 'drover vm migrate'"
    for vm in $own; do
        run "$drover" vm migrate "$vm" --to node1 --wait --yes --reason quickstart
    done
    expect_all_to_run "$count"
    [[ $(vms_on node1 RUNNING) == "$own" ]] || fail "$own did not migrate back to node1"
    show_healthy_cluster

    [[ -z $failed ]] || return 0
    say "results, verified against the guests' disks"
    echo "host drained   $count VMs live migrated, none restarted"
    echo "host failed    $count VMs failed over in $took s; no split brain, no lost writes"
    echo "host returned  $count VMs migrated back by this script, none restarted"
}
