# shellcheck shell=bash disable=SC2154 # deploy/quickstart sets the variables
# What deploy/quickstart shows: a database's host is drained, the next one is killed, and a client tells what it saw.

# --- the image
builder=
start_image_build() {
    local recipe
    recipe=$({ echo "$guest_address" && cat deploy/guest/*; } | sha256sum)
    image=$root/target/guest/${recipe:0:16}/disk.img
    [[ ! -e $image ]] || return 0
    # A process group of its own lets an interrupted run end the downloads too.
    set -m
    build_image </dev/null >"$work/image.log" 2>&1 &
    builder=$!
    set +m
}

build_image() {
    local build=(deploy/guest/build --address "$guest_address/24" "${image%/*}")
    "${build[@]}" && return
    # Package lists that are missing or old are the usual reason.
    [[ $(id -u) -eq 0 ]] && apt-get update -q >/dev/null 2>&1 && "${build[@]}"
}

await_image() {
    [[ -z $builder ]] || wait "$builder"
    builder=
    [[ -e $image ]]
}

stop_image_build() {
    [[ $builder ]] || return 0
    kill -- "-$builder" 2>/dev/null
    await_image
}

# --- the client
client=
start_client() {
    mkfifo "$work/questions" "$work/answers"
    "$sim" client --address "$guest_address" <"$work/questions" >"$work/answers" &
    client=$!
    exec 3>"$work/questions" 4<"$work/answers"
}

stop_client() {
    [[ $client ]] || return 0
    exec 3>&- 4<&-
    kill "$client" 2>/dev/null
    wait "$client"
    client=
}

# Sets answer.
ask_client() { # QUESTION
    # Writing to a client that has ended kills the writer, which must not be this shell.
    (echo "$1" >&3) 2>/dev/null
    read -r answer <&4 || die "the client gave up, see above$failed"
}

# Adds a row to the table, of what the client has seen since it was last asked, and has the guest check itself.
hear_client() { # EVENT CONNECTIONS_THAT_MUST_BREAK
    local silence broken acknowledged lost
    ask_client report
    read -r _ silence _ broken _ acknowledged _ lost <<<"$answer"
    add_row "$1" "$silence ms" "$broken" "$lost of $acknowledged"
    [[ $broken -eq $2 ]] || fail "$1: $broken connections broke (expected: $2)"
    [[ $lost -eq 0 ]] || fail "$1: $lost acknowledged writes were lost"
    ask_client check
    echo "the guest's own checks: $answer"
    [[ $answer == clean* ]] || fail "$1: the guest is $answer"
}

add_row() { # EVENT SILENCE BROKEN LOST
    printf '%-12s  %15s  %18s  %24s\n' "$@" >>"$work/table"
}

# --- the hosts
# Sets host and qemu by what runs, not by what Drover reports.
find_guest() {
    local file pid copies=0
    for file in "$cluster"/node*/guests/db/pid; do
        pid=$(cat "$file" 2>/dev/null) || continue
        grep -qsaF "${file%/pid}/" "/proc/$pid/cmdline" || continue
        copies=$((copies + 1))
        qemu=$pid
        host=${file#"$cluster/"}
        host=${host%%/*}
    done
    [[ $copies -eq 1 ]]
}

expect_guest_to_have_left() { # NODE
    await find_guest || die "the guest does not run on exactly one host$failed"
    [[ $host != "$1" ]] || die "the guest is still on $1$failed"
    echo "db runs on $host"
}

show_database() {
    local killed
    say "starting three agents, and a Linux guest with Redis on node1"
    start_cluster
    cp --sparse=always "$image" "$cluster/db.img" || die "the image could not be copied"
    "$drover" vm add db --memory 256MiB --disk "$cluster/db.img:raw" --network "$bridge" --node node1 --yes \
        --reason quickstart || die "the guest was not added"
    start_client
    # The first report covers the boot.
    ask_client report
    echo "a client writes to $guest_address every 5 ms, over one connection"
    add_row EVENT "LONGEST SILENCE" "CONNECTIONS BROKEN" "ACKNOWLEDGED WRITES LOST"

    say "draining node1: the VM is live migrated to another host"
    run "$drover" node drain node1 --wait --yes --reason quickstart
    expect_guest_to_have_left node1
    hear_client "host drained" 0
    run "$drover" node resume node1 --failback none --wait --yes --reason quickstart
    await is_healthy || die "the cluster did not become healthy: $(cat "$work/status")"

    killed=$host
    say "killing $killed: when its lease of $lease expires, the VM fails over to another host"
    kill_host "$killed" "$qemu"
    hear_client "host killed" 1
    expect_guest_to_have_left "$killed"
    stop_client

    say "starting $killed again"
    start_host "$killed"
    show_healthy_cluster

    say "what the client saw"
    cat "$work/table"
}
