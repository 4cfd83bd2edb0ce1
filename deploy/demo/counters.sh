# shellcheck shell=bash disable=SC2154 # deploy/quickstart sets the variables
# What deploy/quickstart shows where it has no network or image: a drain of guests that count on their serial ports.

observer=
stop_observer() {
    [[ $observer ]] || return 0
    touch "$work/stop"
    wait "$observer"
    observer=
}

observer_has_begun_or_ended() {
    [[ -e $work/seen.json.ready ]] || ! kill -0 "$observer" 2>/dev/null
}

show_counters() {
    say "starting three agents with six guests"
    start_cluster --vms 6
    if [[ $hypervisor == qemu ]]; then
        "$sim" observe --directory "$cluster" --until "$work/stop" --output "$work/seen.json" &
        observer=$!
        # Wait until every guest's log is open. An earlier gap would go unnoticed.
        await observer_has_begun_or_ended
        [[ -e $work/seen.json.ready ]] || die "the guests cannot be observed"
    fi

    say "draining node1: its VMs are live migrated to the other hosts"
    run "$drover" node drain node1 --wait --yes --reason quickstart
    "$drover" status
    say "resuming node1, with immediate failback of its VMs"
    run "$drover" node resume node1 --failback immediate --wait --yes --reason quickstart
    show_healthy_cluster

    if [[ $hypervisor == qemu ]]; then
        stop_observer
        say "comparing the interruptions measured in the guests with Drover's reports"
        run "$sim" verify --observation "$work/seen.json" --agent "${DROVER_AGENTS%%,*}" --guests 6
    else
        say "the guests were simulated: nothing was measured"
    fi
}
