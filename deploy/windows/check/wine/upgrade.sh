# shellcheck shell=bash
# Starts a cluster of the latest release, and upgrades its Windows node to this build with the installer's commands.
# shellcheck source=deploy/windows/check/wine/cluster.sh
source "${BASH_SOURCE[0]%/*}/cluster.sh"

cp -al "$shared/drover-released" "$programs"
use_folder drover-released
check "the release's service is installed" install
# A new cluster has the functional level of its first agents.
start_cluster "${released:?}"

prepare native vm add vm01 --memory 1GiB --node node1 --yes
prepare native vm add "$name" --memory 1GiB --node node2 --yes
prepare eventually run_on node1 node2
prepare native vm migrate "$name" --to node1 --wait --yes
check "the release runs two highly available VMs" eventually status_is 'it.vms.map((vm) => vm.care + " " + vm.node).join()' 'Protected node1,Protected node1'
versions='new Set(it.nodes.map((node) => node.version)).size'
prepare status_is "$versions" 1
# Ends as soon as the host itself reports a VM that does not run.
while both_on_hv1_are running; do sleep 1; done >"$work/watch.log" &
watch=$!
use_folder drover-next
check "the service is installed from the new folder" install
prepare is_defined
# The guard renews the lease for only a minute, so the old agent runs until here, as it does in the installer.
prepare wine sc stop drover-agent
prepare eventually is_gone prunsrv.exe
prepare wine sc start drover-agent
check "the node rejoins with the new version" eventually status_is "$versions" 2
prepare eventually all_vote
check "it reports its VMs" eventually run_on node1 node1
none_paused() { kill "$watch" && native events -o json >"$work/events" && grep -q vm01 "$work/events" && ! grep vm_paused "$work/events"; }
check "no VM was paused" none_paused
check "no VM has restarted" both_have_restarted 0
check "no log names a missing class or call" misses_no_call
