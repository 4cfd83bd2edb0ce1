# shellcheck shell=bash disable=SC2154 # deploy/quickstart sets the variables
# What deploy/quickstart --inspect shows: "drover inspect" on six emulated Hyper-V hosts without any agent. Three are a
# Windows cluster, two a Replica pair, and one stands alone.

emulator=
domain=
start_bare_hosts() {
    mkdir "$cluster"
    if ! command -v krb5kdc >/dev/null || ! command -v kadmin.local >/dev/null; then
        echo "They use HTTPS, because port 5985 needs a Kerberos domain (Debian: krb5-kdc and krb5-admin-server)."
        echo drover >"$work/password"
        start_emulator || die "the emulated hosts did not start"
        return
    fi
    start_domain >"$work/domain.log" 2>&1 || die "the Kerberos domain did not start: $(cat "$work/domain.log")"
    start_emulator --http --keytab "$domain/hosts.keytab" --port 5985 2>"$work/emulator.log" ||
        start_emulator --http --keytab "$domain/hosts.keytab" || die "the emulated hosts did not start"
    echo "Like new servers, they listen only for HTTP, at $(address_of hv1.drover.test), and refuse bodies that are not encrypted."
}
start_emulator() { # [OPTION...]
    : >"$cluster/hyperv-hosts.json"
    "$sim" hyperv-hosts --hosts 6 --vms 0 --named --storage "$cluster" -o json "$@" >"$cluster/hyperv-hosts.json" &
    emulator=$!
    await have_hosts_started && kill -0 "$emulator" 2>/dev/null
}
have_hosts_started() { grep -q '^}' "$cluster/hyperv-hosts.json" || ! kill -0 "$emulator" 2>/dev/null; }
stop_bare_hosts() {
    [[ -z $domain || ! -s $domain/pid ]] || kill "$(cat "$domain/pid")"
    domain=
    [[ -n $emulator ]] || return 0
    kill "$emulator" && wait "$emulator"
    emulator=
    rm -rf "$cluster"
}

# Starts MIT's KDC with a key for each host, and signs an administrator in.
start_domain() {
    local number port=$((20000 + RANDOM % 10000))
    domain=$work/domain
    mkdir "$domain"
    export KRB5_CONFIG=$domain/krb5.conf KRB5_KDC_PROFILE=$domain/krb5.conf KRB5CCNAME=FILE:$domain/tickets
    cat >"$KRB5_CONFIG" <<EOF
[libdefaults]
    default_realm = DROVER.TEST
    dns_lookup_kdc = false
[realms]
    DROVER.TEST = {
        kdc = 127.0.0.1:$port
        kdc_listen = 127.0.0.1:$port
        kdc_tcp_listen = 127.0.0.1:$port
        database_name = $domain/principals
        key_stash_file = $domain/stash
    }
EOF
    kdb5_util create -s -P "$RANDOM$RANDOM" || return
    {
        printf 'addprinc -randkey admin\nktadd -k "%s" admin\n' "$domain/admin.keytab"
        for number in 1 2 3 4 5 6; do
            printf 'addprinc -randkey HTTP/%s\nktadd -k "%s" HTTP/%s\n' \
                "hv$number.drover.test" "$domain/hosts.keytab" "hv$number.drover.test"
        done
    } | kadmin.local
    krb5kdc -P "$domain/pid" && kinit -k -t "$domain/admin.keytab" admin
}

address_of() { grep -o "https\?://$1:[0-9]*" "$cluster/hyperv-hosts.json"; } # HOST

# Only the emulator knows the hosts' names, and their CA or their domain.
inspect() { # EXIT_CODE HOST|--replay [ARGUMENT...]
    local code=$1 address options="${DROVER_JAVA_OPTS:-} -Djdk.net.hosts.file=$cluster/names"
    shift
    echo "\$ drover inspect $*"
    if [[ $1 != --replay ]]; then
        address=$(address_of "$1")
        if [[ -z $domain ]]; then
            set -- "$address" "${@:2}" --trusted-certificates "$cluster/tls/hosts.pem" --key-store "$cluster/tls/client.p12" \
                --password-file "$work/password"
        else
            options+=" -Djava.security.krb5.conf=$KRB5_CONFIG"
            [[ $address == *:5985 ]] || set -- "$address" "${@:2}"
        fi
    fi
    DROVER_JAVA_OPTS=$options "$drover" inspect "$@" | tee "$work/report"
    [[ ${PIPESTATUS[0]} -eq $code ]] || fail "drover inspect $1 did not exit with $code"
}

expect_in_report() { # PATTERN...
    local pattern
    for pattern in "$@"; do
        grep -qE "$pattern" "$work/report" || fail "the report has no line with: $pattern"
    done
}

make_role() { # NAME HOST [POLICY]
    tell_hosts "vm/create?vm=$1&host=$2&mib=65536&folder=C:%5CClusterStorage%5CVolume1%5C$1"
    tell_hosts "cluster/role?vm=$1${3:-}"
}

show_sound_cluster() {
    local number
    say "a sound Windows cluster with Storage Spaces Direct: one node leads to the others"
    tell_hosts 'cluster?nodes=hv1,hv2,hv3&version=s2d-2022'
    for number in 1 2 3 4 5 6; do make_role "web$number" "hv$(((number - 1) % 3 + 1))"; done
    inspect 0 hv1.drover.test --html "$pages/sound.html"
    expect_in_report '^Healthy: 3 of 3 hosts' '^0 problems found, at'
    ! grep -E '^(critical|warning|not checked|advice):' "$work/report" || fail "the sound cluster has a finding"
}

show_planted_faults() {
    local request
    say "the same cluster with ten faults"
    make_role sql1 hv1 '&possible=hv1'
    make_role archive hv2
    for request in 'vm/memory?vm=archive&mib=900000' 'cluster/role/fail?vm=web3' 'cluster/witness?state=failed' \
        'cluster?repair=0&repairs=hanging' 'cluster/repair?host=hv2' 'cluster/volume?used=95' \
        'cluster/network?name=Storage&state=partitioned' 'vm/create?vm=test1&host=hv3&mib=131072' \
        'host/event?host=hv3&source=Microsoft-Windows-WHEA-Logger&code=18' 'vm/checkpoint?vm=web1&days=41'; do
        tell_hosts "$request"
    done
    inspect 1 hv1.drover.test --html "$pages/faults.html" --record "$work/answers.jsonl"
    expect_in_report '^Degraded: 0 of 3 hosts' '^9 problems found, at' '^critical: .* could not keep web3 running' \
        '^critical: hv3: .* fatal hardware error' '^warning: .* lacks redundancy' '^warning: the witness .* is not online' \
        '^warning: .*Volume1 .* has only 50GiB' '^warning: .* network Storage as partitioned' \
        '^warning: role sql1 .* only possible owner' '^warning: role archive .* of memory left' \
        '^warning: test1 is no role' '^advice: old checkpoints .* web1 \(41 days\)'
    grep -q 'could not keep web3 running' "$pages/faults.html" || fail "the page lacks the failed role"
}

show_replica_pair() {
    local vm
    say "two hosts with Hyper-V Replica, of whose two VMs one has not been copied for hours: one host leads to the other"
    tell_hosts 'host?host=hv4&replica-server=kerberos'
    for vm in dc1 files; do
        tell_hosts "vm/create?vm=$vm&host=hv4&folder=D:%5CVMs%5C$vm"
        tell_hosts "vm/copy?vm=$vm&as=replica&to=hv5"
        tell_hosts "vm/replication?vm=$vm&host=hv5&do=connect"
    done
    tell_hosts 'vm/replication?vm=files&seconds=10800'
    inspect 1 hv4.drover.test
    expect_in_report '^Degraded: 1 of 2 hosts' '^1 problem found, at' '^warning: .* of files: the last copy is 3h old' \
        '^advice: dc1, files are no roles'
}

show_schedule() {
    say "the pair as a monitoring system sees it, before and after its finding is accepted"
    inspect 1 hv4.drover.test --nagios
    expect_in_report '^DROVER WARNING - Replica pair hv4, hv5 .* of files: .* ready=1 '
    inspect 0 hv4.drover.test --nagios --accept overdue:files
    expect_in_report '^DROVER OK - .* ready=1 .* accepted=1$'
}

show_three_estates() {
    say "the cluster, the pair and a lone host in one run"
    tell_hosts 'vm/create?vm=print&host=hv6&folder=D:%5CVMs%5Cprint'
    inspect 1 hv1.drover.test "$(address_of hv4.drover.test)" "$(address_of hv6.drover.test)" --html "$pages/estates.html"
    expect_in_report 'Windows cluster WINCLUSTER' 'Replica pair hv4, hv5' 'hv6'
}

print_pages() {
    local page
    command -v chromium >/dev/null || return 0
    say "printing the three pages with Chromium"
    for page in sound faults estates; do
        # Chromium's sandbox refuses to run as root.
        chromium --headless --no-sandbox --no-pdf-header-footer --user-data-dir="$work/chromium" \
            --print-to-pdf="$pages/$page.pdf" "file://$pages/$page.html" >"$work/chromium.log" 2>&1
        [[ -s $pages/$page.pdf ]] || fail "Chromium did not print $page.html: $(tail -n 3 "$work/chromium.log")"
    done
}

show_inspections() {
    local pages=$root/target/inspections
    [[ -z $check ]] || pages=$work/inspections
    mkdir -p "$pages"
    say "starting six emulated Hyper-V hosts, and no agent"
    start_bare_hosts
    show_sound_cluster
    show_planted_faults
    show_replica_pair
    show_schedule
    show_three_estates

    say "what the hosts have counted"
    ask_hosts GET calls | awk '{ sum += $2 } END { print sum " calls" }'
    ask_hosts GET effort | tee "$work/effort" | awk '{ sum += $3 } END { print sum " of them changed something" }'
    [[ $(grep -c ' changes 0 ' "$work/effort") -eq 6 ]] || fail "a call has changed something on a host"
    stop_bare_hosts

    say "the hosts are gone; their recording, which has no names, shows the same faults"
    inspect 1 --replay "$work/answers.jsonl" >/dev/null
    head -n 5 "$work/report"
    expect_in_report '^Degraded: 0 of 3 hosts' '^9 problems found, at'
    ! grep -qiE 'hv[123]|sql1|drover\.test' "$work/answers.jsonl" || fail "the recording has names"
    print_pages
    [[ -n $check ]] || printf '\nThe reports are in %s: %s\n' "$pages" "$(cd "$pages" && echo *)"
}
