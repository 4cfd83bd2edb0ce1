# shellcheck shell=bash
# Follows the Windows service from its installation through a drain, a failover and a crash to its stop.
# shellcheck source=deploy/windows/check/wine/cluster.sh
source "${BASH_SOURCE[0]%/*}/cluster.sh"

# ---- Installations from three folders, of which two are gone at the start

for folder in first second; do
    cp -al "$programs/drover-next" "$programs/$folder"
    use_folder $folder
    check "the service is installed from the $folder folder" install
    prepare is_defined
done
use_folder drover-next
check "the service is installed" install
rm -rf "$programs/first" "$programs/second"
check "it names only its last folder, and paths with spaces and a trailing backslash are whole" is_defined
asks_for_restarts() {
    grep -aF 'sc.exe failure drover-agent reset= 3600 actions= restart/2000/restart/2000/restart/10000"' "$work/trace" &&
        grep -aF 'sc.exe failureflag drover-agent 1"' "$work/trace"
}
check "Windows is asked to restart the service after every failure" asks_for_restarts

start_cluster "$root"

# ---- Open files, other scripts, and a drain

prepare native vm add vm01 --memory 1GiB --node node1 --yes
check "it starts a VM" eventually run_on node1
guard_logs() { grep -aF "$1" "$data/node 1/guard/server.log"; }
check "the guard reports that the emulated VM has no worker" eventually guard_logs 'cannot end the worker process of vm vm01'
cp windows/system32/{cmd,vmwp}.exe
(sleep infinity | wine 'C:\windows\system32\vmwp.exe' "${guids[1]}" &) >/dev/null 2>&1
check "it names a mock worker" eventually guard_logs 'vm vm01 runs in worker process'
end vmwp.exe
check "a VM with a name in other scripts is added" drover vm add "$name" --memory 1GiB --node node2 --yes --timeout 2m
prepare eventually run_on node1 node2

prepare compile "${BASH_SOURCE[0]%/*}/Hold.java"
# Wine enforces Windows' rules for open files.
clustered="$data/node 1/guard/clustered"
windows_java -cp . Hold 'C:\ProgramData\Drover\node 1\guard\clustered' >"$work/hold" 2>&1 &
disown
check "another program keeps the guard's list open" eventually grep -q open "$work/hold"
check "a VM arrives live" native vm migrate "$name" --to node1 --wait --yes
is_list_intact() { grep vm01 "$clustered" && grep "$name" "$clustered.next"; }
check "the old list is kept, and the new one waits beside it" eventually is_list_intact
end 'Hold C:'

reason='Büro, Łódź, 保守'
check "the host is drained" drover node drain node1 --wait --yes --timeout 2m --reason "$reason"
prepare eventually run_on node2 node2
check "no VM has restarted" both_have_restarted 0
reads_texts() { is "$(drover status -o json | json 'it.nodes[0].reason + "/" + it.vms.map((vm) => vm.name).sort()')" "$reason/$name,vm01"; }
check "the name and a reason in other scripts survive the command line and -o json" eventually reads_texts
# PowerShell passes a pattern on without quotes, and so does this.
touch vm0.txt vm0.log
check "a VM pattern is not replaced with the names of files" drover vm set 'vm0*' priority=high --yes --timeout 2m
prepare native node resume node1 --yes
prepare eventually all_vote

# ---- A dead host

windows_java -cp . Hold "$(share_of 1)\\vms\\vm01\\Virtual Hard Disks\\vm01.vhdx" rw >"$work/hold" 2>&1 &
disown
check "another program writes to the disk of a VM" eventually grep -q open "$work/hold"
end "$work/node2"
prepare http POST "${control}power-off?host=hv2"
# These two run while the dead host's lease expires.
check "the event log takes a message" drover notify test "$config"
passes_exit_code() {
    drover agent --config missing.yaml >"$work/last-answer.log" 2>&1
    # The launcher's own failures have the same code.
    is $? 2 && grep 'missing.yaml.*no such file' "$work/last-answer.log"
}
check "the launcher passes the agent's exit code on" passes_exit_code
check "the Windows node coordinates, and takes over a VM of a dead host" eventually run_on false node1
check "it waits for the disk that is open" eventually grep 'vm01.vhdx: another host has it open' "$data/logs/agent.log"
end 'Hold Z:'
check "it takes that VM over too" eventually run_on node1 node1
count() { is "$(find "$work/hosts" -type f -path "$1" | wc -l)" "$2"; }
has_copied() { count '*/drover/*.vmcx' 2 && count '*.vmcx.retired' 2; }
check "it has copied both definitions, and renamed the old ones" eventually has_copied
check "each has restarted once" eventually both_have_restarted 1

# ---- An agent that ends

# Windows runs the recovery actions if the process ends without reporting SERVICE_STOPPED or, after "sc failureflag",
# reports it with an error. See SERVICE_FAILURE_ACTIONS_FLAG in Microsoft's reference.
clean_stops() { cat "$data"/logs/drover-service.*.log | grep -c '(SERVICE_STOPPED), dwWin32ExitCode = 0,'; }
children() { pgrep -f 'Drover (guard|zookeeper) --config C:'; }
before=$(children)
end prunsrv.exe
# Without its configuration, the next agent exits by itself.
mv "$data/agent 1.yaml" "$data/away.yaml"
# The start itself may fail, if the agent exits soon enough.
has_exited() { grep 'Exit hook with exit code 2' "$data"/logs/drover-service.*.log || { wine sc start drover-agent && false; }; }
ends_as_failure() { eventually has_exited && eventually is_gone prunsrv.exe && is "$(clean_stops)" 0; }
check "an agent that exits ends the service in a way that Windows counts as a failure" ends_as_failure
mv "$data/away.yaml" "$data/agent 1.yaml"
# This takes a minute if the guard reaches the voters in time to renew the lease, which a busy Wine may prevent.
check "the guard pauses the VMs of a dead agent" eventually both_on_hv1_are paused
echo "wine    runs no recovery actions, so the service is started again by hand"
check "the service starts again" eventually wine sc start drover-agent
check "it resumes its VMs" eventually both_on_hv1_are running
check "it reports them" eventually run_on node1 node1
has_adopted() { is "$(wc -l <<<"$before") $(children)" "2 $before"; }
check "it has adopted the guard and the ZooKeeper server" has_adopted

prepare http POST "${control}power-on?host=hv2"
start_native agent node2
prepare eventually all_vote
has_retired() { is "$(grep -c 'stale registration is removed' "$work/node2.log")" 2; }
check "the host that returns removes its registrations" eventually has_retired

# ---- A stop while another node is down

asked_node=2
export DROVER_AGENTS=127.0.0.1:$((base + 2))
end "$work/node3"
prepare eventually status_is 'it.nodes.find((node) => node.name === "node3").state !== "Up"' true
prepare wine sc stop drover-agent
has_stopped() { grep 'stops; its guests keep running' "$data/logs/agent.log" && is_gone prunsrv.exe && (($(clean_stops) > 0)); }
check "the service stops on request in a way that Windows counts as no failure" eventually has_stopped
is_guarded() { ! is_gone 'Drover guard --config C:' && both_on_hv1_are running; }
check "its VMs and their guard run on" is_guarded
check "its ZooKeeper server has ended" is_gone 'Drover zookeeper --config C:'
check "the last node has the only vote" eventually status_is 'it.nodes.filter((node) => node.voter).map((node) => node.name).join()' node2
check "it writes to ZooKeeper alone" eventually native config set failover.suspectAfter=9s --yes
check "no VM has restarted again" both_have_restarted 1
never_twice() { ! http GET "${control}truth" | grep -e DOUBLE -e LOST; }
check "none ran twice or lost anything" never_twice
check "no log names a missing class or call" misses_no_call
echo "wine    has no delayed start, accounts, UNC paths or PowerShell"
