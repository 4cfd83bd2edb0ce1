package io.drover.engine.coordinator.view;

/** Says whether Drover's voters, leases and fencing matter to any VM. Pure. */
public final class OwnQuorum {
    private OwnQuorum() {}

    /**
     * Returns whether no VM depends on the quorum: all hosts are in Windows failover clusters, and Drover only monitors
     * VMs. Two such hosts need no witness.
     */
    public static boolean isUnneeded(ClusterView view) {
        return view.nodes().values().stream().anyMatch(WindowsClusters::isMember)
                && view.nodes().values().stream()
                        .allMatch(node -> node.record().witness() || WindowsClusters.isMember(node))
                && view.unreadableVms().isEmpty()
                && view.vms().values().stream().allMatch(vm -> vm.spec().isWatched());
    }
}
