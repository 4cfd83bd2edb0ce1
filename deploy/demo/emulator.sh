# shellcheck shell=bash disable=SC2154 # deploy/quickstart sets the variables
# How deploy/quickstart controls emulated Hyper-V hosts, and asks what their guests have really done.

# Prints the answer of the emulated hosts' control endpoint. It uses the shell's own sockets, because curl may be missing.
ask_hosts() ( # METHOD REQUEST
    port=$(sed -n 's|.*"control" *: *"http://localhost:\([0-9]*\)/".*|\1|p' "$cluster/hyperv-hosts.json")
    exec 3<>"/dev/tcp/localhost/$port" || exit 1
    printf '%s /%s HTTP/1.0\r\n\r\n' "$1" "$2" >&3
    read -r _ status _ <&3
    [[ $status == 200 ]] && sed '1,/^\r$/d' <&3
)

tell_hosts() { # REQUEST
    ask_hosts POST "$1" >/dev/null || die "the emulated hosts refused the request $1"
}

switch_power() { tell_hosts "power-$1?host=${2/node/hv}"; } # on|off NODE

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
    for node in "${nodes[@]}"; do
        running=$(vms_on "$node" RUNNING)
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
