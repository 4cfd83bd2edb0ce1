# shellcheck shell=bash disable=SC2154 # deploy/quickstart sets the variables
# How deploy/quickstart kills the processes of a host, and starts them again.

# Stops a process and its descendants, and prints their ids. A stopped process starts no others and warns nobody.
freeze() { # PID
    local status
    kill -STOP "$1" 2>/dev/null || return 0
    echo "$1"
    grep -lsx "PPid:[[:space:]]*$1" /proc/[0-9]*/status | while read -r status; do
        freeze "${status//[!0-9]/}"
    done
}

kill_host() { # NODE [PID-OF-A-GUEST]
    local agent processes
    read -r agent _ <"$cluster/$1.pid"
    mapfile -t processes < <({ freeze "$agent"; [[ -z ${2:-} ]] || freeze "$2"; } | sort -nu)
    kill -KILL "${processes[@]}"
    echo "killed processes ${processes[*]}"
}

# Starts an agent as 'drover local up' does, and leaves the file by which 'drover local' knows it.
start_host() { # NODE
    # shellcheck disable=SC2016 # for the inner shell, which becomes the agent
    local script='echo "$$ $(date +%s%3N)" >"$2.pid"; exec "$1" agent --config "$2.yaml"'
    DROVER_LOG_FILE=$cluster/$1.log setsid --fork sh -c "$script" sh "$drover" "$cluster/$1" \
        </dev/null >>"$cluster/$1.log" 2>&1
}

# Gives a node a new boot ID, although the kernel that it shares with the others runs on.
forget_boot() { # NODE
    local memory
    memory=$(sed -n "s/^the guard's page is in //p" "$cluster/$1/guard/deadlines")
    rm -f "${memory:-$cluster/$1/guard}/boot-id"
}
