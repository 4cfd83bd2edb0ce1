# shellcheck shell=bash disable=SC2154 # deploy/quickstart sets the variables
# What deploy/quickstart --hyperv shows: a drain, a failover and a return on emulated Hyper-V hosts. Each claim is checked
# against what the hosts and the guests say, and not against Drover's own reports.

# Prints the answer of the emulated hosts' control endpoint. It uses the shell's own sockets, because curl may be missing.
ask_hosts() ( # METHOD REQUEST
    port=$(sed -n 's|.*"control" *: *"http://localhost:\([0-9]*\)/".*|\1|p' "$cluster/hyperv-hosts.json")
    exec 3<>"/dev/tcp/localhost/$port" || exit 1
    printf '%s /%s HTTP/1.0\r\n\r\n' "$1" "$2" >&3
    read -r _ status _ <&3
    [[ $status == 200 ]] && sed '1,/^\r$/d' <&3
)

switch_power() { # on|off NODE
    ask_hosts POST "power-$1?host=${2/node/hv}" >/dev/null || die "the host of $2 could not be switched $1"
}

# Prints the VMs that a node's host has in a state, or in any.
vms_on() { # NODE [STATE]
    ask_hosts GET states | awk -v host="${1/node/HV}" -v state="${2:-}" '$1 == host && (!state || $2 == state) { print $4 }' |
        sort | xargs
}

has_no_vms() { # NODE
    local states
    states=$(ask_hosts GET states) && ! grep -q "^${1/node/HV} " <<<"$states"
}

all_vms_run() { [[ $(ask_hosts GET states | grep -c ' RUNNING ') -eq $hyperv_vms ]]; }

# Says where the VMs run, and checks by their own disks how many have booted again.
expect_all_to_run() { # RESTARTS
    local node running
    await all_vms_run || die "not all VMs run: $(ask_hosts GET states)$failed"
    for node in node1 node2 node3; do
        running=$(vms_on $node RUNNING)
        echo "$node runs ${running:-nothing}"
    done
    await has_restarts "$1" || fail "the guests did not restart $1 times: $(cat "$work/truth")"
    ! grep -E '^(DOUBLE|LOST) ' "$work/truth" || fail "a guest ran twice at once, or lost data"
}

# Also succeeds if there are too many, because no wait would help.
has_restarts() { # COUNT
    local count
    ask_hosts GET truth >"$work/truth" || return 1
    count=$(awk '$2 == "restarts" { sum += $3 } END { print sum + 0 }' "$work/truth")
    [[ $count -le $1 ]] || fail "the guests restarted $count times (expected: $1)"
    [[ $count -ge $1 ]]
}

hyperv_vms=6
show_hyperv() {
    local own count vm begun took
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
