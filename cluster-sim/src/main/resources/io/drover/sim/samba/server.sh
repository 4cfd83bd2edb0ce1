#!/bin/bash
# Runs smbd in private namespaces for SambaServer, and removes everything when that process closes stdin or dies.
# Usage: server.sh supervise WORK SHARE HOSTS CAPACITY OWNER-PID
# WORK contains smb.conf, passwd and smbpasswd. Prints "SUBNET PID" when the server is ready.
set -eu
role=$1 work=$2 share=$3 hosts=$4 capacity=$5 owner=$6

# The first process of the namespaces. Private mounts keep the machine's own accounts and Samba state untouched.
serve() {
    ip link set lo up
    for folder in /run /var/lib/samba /var/cache/samba /etc/samba; do
        mount -t tmpfs -o mode=755 samba "$folder"
    done
    mkdir -p /run/samba /run/share /var/lib/samba/private "$work/log"
    install -m 600 "$work/smbpasswd" /etc/samba
    install -m 644 "$work/smb.conf" "$work/passwd" /etc/samba
    mount --bind /etc/samba/passwd /etc/passwd
    mount --bind "$work/log" /var/log/samba
    # The hosts' accounts may not be allowed to traverse the share's parent folders.
    mount --bind "$share" /run/share
    net groupmap add sid=S-1-5-32-544 unixgroup=root type=builtin ntgroup=Administrators >&2
    net sam addmem 'BUILTIN\Administrators' drover-admin >&2
    smbd --foreground </dev/null >&2 &
    until ss -Hltn 'sport = 445' | grep -q .; do
        kill -0 $!
        sleep 0.05
    done
    echo ready
    wait
}

clean_up() {
    set +e
    trap '' TERM
    for mount in "$work"/mounts/*/*; do
        # Forcing fails all pending FUSE requests, which releases the processes that wait for them.
        umount --no-canonicalize --force --lazy "$mount"
    done
    for link in "${links[@]}"; do
        ip link delete "$link"
    done
    [[ -z $server ]] || kill -KILL "$server"
    wait
    ((capacity == 0)) || umount --lazy "$share"
}

add_link() { # HOST-NUMBER
    ip link add "dsmb${subnet}h$1" type veth peer name "host$1" netns "$server" && links+=("dsmb${subnet}h$1")
}

supervise() {
    links=() server=
    trap clean_up EXIT
    ((capacity == 0)) || mount -t tmpfs -o "size=$capacity" share "$share"
    # Every account may use every file, including those that are later created directly in the folder.
    setfacl --recursive --modify g::rwX,o::rwX,d:u::rwx,d:g::rwx,d:o::rwx "$share"
    coproc { exec setpriv --pdeathsig KILL unshare --net --pid --kill-child --mount-proc bash "$0" serve "$@"; }
    server=$!
    read -r -t 60 -u "${COPROC[0]}"

    # Link names are unique, so creating the first link reserves the subnet against other servers.
    for ((attempt = 0; ; attempt++)); do
        ((attempt < 250))
        subnet=$((($$ + attempt) % 250))
        ! add_link 1 || break
    done
    for ((host = 1; host <= hosts; host++)); do
        ((host == 1)) || add_link $host
        ip address add "10.232.$subnet.$((4 * host - 2))/30" dev "${links[-1]}"
        ip link set "${links[-1]}" up
        nsenter --target "$server" --net ip address add "10.232.$subnet.$((4 * host - 3))/30" dev "host$host"
        nsenter --target "$server" --net ip link set "host$host" up
    done
    echo "$subnet $server"

    # A killed owner keeps stdin open while one of its threads waits for its own FUSE mount, so check its state too.
    while read -r -t 1 || (($? > 128)); do
        [[ $(<"/proc/$owner/stat") != *") Z "* ]] || break
    done
}

case $role in
    serve) serve ;;
    supervise) supervise "${@:2}" ;;
esac
