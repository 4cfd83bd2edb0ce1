# shellcheck shell=bash disable=SC2154 # deploy/quickstart sets the variables
# What deploy/quickstart --windows-cluster shows: an evacuation and two rolling updates of two emulated nodes of a Windows
# failover cluster with Storage Spaces Direct. Each claim is checked against what the hosts and the guests say.

windows_says() { ask_hosts GET cluster/state | grep -qx "$1"; }    # LINE
runs_exactly() { [[ $(vms_on "$1" RUNNING) == "$2" ]]; }           # NODE VMS
has_booted() { ask_hosts GET boots | grep -qx "${1/node/HV} $2"; } # NODE TIMES
has_fault() { ! is_healthy && grep -m1 'has a hardware fault' "$work/status" >"$work/fault"; }

update_status() { "$drover" rolling-update status --timeout 5s >"$work/update" 2>&1; }
has_update_ended() { update_status; grep -qE '^node. +(Failed|Skipped)|^node2 +Done' "$work/update"; }
update_waits_for() { has_update_ended || grep -qiE "$1" "$work/update"; } # PATTERN
is_installing() { grep -qsx "$1" "$cluster/updated"; }                     # NODE

# A repair that stays halfway until end_repair, however slow this machine is.
begin_repair() { # NODE
    tell_hosts 'cluster?repair=0&repairs=hanging'
    tell_hosts "cluster/repair?host=${1/node/hv}"
}
end_repair() { tell_hosts 'cluster?repair=20&repairs=usual'; }

mailbox=
start_mailbox() {
    "${JAVA_HOME:+$JAVA_HOME/bin/}java" -Xmx64m -XX:TieredStopAtLevel=1 deploy/demo/Mailbox.java >"$work/mail" &
    mailbox=$!
    await test -s "$work/mail" || die "the mail server did not start"
    "$drover" integration set email quickstart "server=127.0.0.1:$(head -n 1 "$work/mail")" encryption=none \
        from=drover@example.org to=ops@example.org --yes >/dev/null || die "Drover does not send mail"
    mail_read=$(wc -l <"$work/mail")
}
stop_mailbox() { [[ -z $mailbox ]] || kill "$mailbox" 2>/dev/null; }
new_mail() { tail -n "+$((mail_read + 1))" "$work/mail"; }
has_mail() { new_mail | grep -qiE "$1"; } # PATTERN

# Waits until Windows has resumed a node, and its roles are back.
expect_back_in_service() { # NODE ROLES
    await windows_says "node ${1/node/HV} UP" || die "Windows has not resumed $1: $("$drover" status 2>&1)"
    await runs_exactly "$1" "$2" || die "$1 did not get $2 back: $(ask_hosts GET cluster/state)"
}

expect_health() { await is_healthy || die "the cluster did not become healthy: $(cat "$work/status")"; }

show_refused_evacuation() {
    local begun
    say "while the storage is repaired, node1 logs a fatal hardware error"
    begin_repair node2
    begun=$SECONDS
    tell_hosts 'host/event?host=hv1&source=Microsoft-Windows-WHEA-Logger&code=18'
    await has_no_vms node1 || die "node1 was not evacuated: $("$drover" status 2>&1)"
    evacuation=$((SECONDS - begun))
    windows_says 'node HV1 UP' || fail "Windows has not refused to pause node1"
    await has_fault || fail "the status does not show the hardware fault"
    cat "$work/fault"
    echo "Windows refuses to pause node1, so Drover has had its roles live migrated one by one"
    expect_all_to_run 0

    say "the repair ends, and Windows pauses node1; once its fault is cleared, Drover resumes it"
    end_repair
    await windows_says 'node HV1 PAUSED' || fail "Windows has not paused node1"
    run "$drover" node clear-faults node1 --yes --reason quickstart
    expect_back_in_service node1 ''

    say "the roles' own policy is not to fail back, so somebody asks for it"
    run "$drover" node resume node1 --failback immediate --wait
    runs_exactly node1 "$first" || fail "the resume ended before node1 had $first back"
    expect_all_to_run 0
    await windows_says 'repairing false' || die "the storage is not repaired"
    expect_health
}

show_waiting_update() {
    say "the witness fails, and somebody starts a rolling update: it waits"
    tell_hosts 'cluster/witness?state=failed'
    "$drover" rolling-update start --nodes node1,node2 --yes --reason quickstart || die "the rolling update did not start"
    await update_waits_for 'witness.*not online' || fail "the rolling update did not say that it waits for the witness"
    cat "$work/update"
    await has_mail 'critical.*witness' || fail "no message said that the witness has failed"
    if ! windows_says 'node HV1 UP' || is_installing node1; then
        fail "the update of node1 began without the witness"
    fi

    say "the witness is back; while node1 installs, a repair begins on node2: the reboot waits"
    tell_hosts 'cluster/witness?state=online'
    await is_installing node1 || die "node1 was not updated: $("$drover" rolling-update status 2>&1)"
    begin_repair node2
    touch "$cluster/installed"
    await update_waits_for 'repair has .* left' || fail "the rolling update did not say that it waits for the repair"
    cat "$work/update"
    has_booted node1 1 || fail "node1 was rebooted during the repair"

    say "the repair ends: both hosts reboot in turn, and the update waits for the repair after each"
    end_repair
    await has_booted node1 2 || die "node1 was not rebooted: $("$drover" rolling-update status 2>&1)"
    await has_booted node2 2 || die "node2 was not rebooted: $("$drover" rolling-update status 2>&1)"
    await has_update_ended || die "the rolling update did not end: $(cat "$work/update")"
    windows_says 'repairing false' || fail "the rolling update ended before the last repair"
    cat "$work/update"
}

expect_good_update() {
    local node
    for node in "${nodes[@]}"; do
        grep -qE "^$node +Done" "$work/update" || die "$node was not updated$failed"
        has_booted "$node" 2 || fail "$node did not reboot exactly once"
    done
    [[ $(xargs <"$cluster/updated") == "${nodes[*]}" ]] || fail "the update command did not run once on each host"
    expect_back_in_service node1 "$first"
    expect_back_in_service node2 "$second"
    expect_all_to_run 0
    ask_hosts GET touches >"$work/touches" || fail "the hosts do not say who changed their VMs"
    ! grep -E '^role[0-9]+ CALLER' "$work/touches" || fail "Drover has changed a role behind the cluster's back"
    await has_mail 'update' || fail "no message reported the update"
    show_healthy_cluster
    say "the messages since the witness failed"
    new_mail
    [[ $(new_mail | grep -vic witness) -eq 1 ]] || fail "the update did not send exactly one message"
}

# Previews an update of node1, and succeeds if the output has this pattern.
preview_says() { # PATTERN OPTION...
    "$drover" rolling-update start --nodes node1 --dry-run "${@:2}" >"$work/preview" 2>&1
    grep -qE "$1" "$work/preview"
}
permits_stop() { "$drover" vm set gpu stopForMaintenance=true --yes >/dev/null 2>&1; }
has_pinned_update_ended() { update_status; grep -qE '^node1 +(Failed|Skipped|Done)' "$work/update"; }

show_pinned_role() {
    say "node1 gets a role with a GPU of its own (DDA), which cannot leave: an update would fail"
    tell_hosts 'vm/create?vm=gpu&host=hv1&with=dda&folder=C:%5CClusterStorage%5CVolume1%5Cgpu'
    tell_hosts 'cluster/role?vm=gpu'
    hyperv_vms=$((hyperv_vms + 1))
    await preview_says 'drover vm set gpu stopForMaintenance=true' --immovable shut-down ||
        die "the preview does not say how to permit the stop of gpu: $(cat "$work/preview")"
    cat "$work/preview"

    say "somebody permits Drover to stop it: node1 is patched, and the role runs there again"
    await permits_stop || die "gpu does not take the setting"
    await preview_says 'gpu is shut down if node1 reboots' --immovable shut-down ||
        die "the preview does not list gpu: $(cat "$work/preview")"
    cat "$work/preview"
    "$drover" rolling-update start --nodes node1 --immovable shut-down --yes --reason quickstart ||
        die "the rolling update did not start"
    await has_pinned_update_ended || die "the rolling update did not end: $(cat "$work/update")"
    cat "$work/update"
    grep -qE '^node1 +Done' "$work/update" || die "node1 was not updated: $("$drover" events 2>&1)"
    has_booted node1 3 || fail "node1 did not reboot exactly once more"
    windows_says 'role gpu HV1 ONLINE' || fail "the update ended before gpu was online on node1"
    expect_back_in_service node1 "gpu $first"
    expect_all_to_run 1
    expect_health
}

show_windows_cluster() {
    local first second evacuation mail_read
    nodes=(node1 node2) hyperv_vms=4
    say "starting two agents on the nodes of an emulated Windows failover cluster, with $hyperv_vms roles"
    echo "Windows has Storage Spaces Direct and a witness; Drover has no witness"
    # The update installs nothing. It waits until the script lets it end, and exits with the code that asks for a reboot.
    start_cluster --windows-cluster --roles $hyperv_vms \
        --update-command "cd ${cluster@Q}; echo \$DROVER_NODE >>updated; until [ -e installed ]; do sleep 1; done; exit 194" \
        --reboot-command "${root@Q}/deploy/demo/reboot-host ${cluster@Q} \$DROVER_NODE"
    tell_hosts 'cluster?version=s2d-2022'
    expect_all_to_run 0
    first=$(vms_on node1 RUNNING) second=$(vms_on node2 RUNNING)
    expect_health

    show_refused_evacuation
    start_mailbox
    show_waiting_update
    expect_good_update
    run "$drover" integration remove email quickstart --yes
    show_pinned_role

    [[ -z $failed ]] || return 0
    say "results, verified against the guests' disks"
    echo "hardware fault  $(wc -w <<<"$first") roles live migrated in $evacuation s without a pause, and back afterwards"
    echo "rolling update  2 hosts updated and rebooted, after waiting for the witness and for each repair; 1 message"
    echo "pinned role     shut down for the reboot of its host, and online there again"
    echo "other roles     none restarted, no lost writes"
}
