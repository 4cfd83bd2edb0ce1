package io.drover.sim.checks;

import io.drover.coordination.RecordKey;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.node.FencingState;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.GuestStatus;
import io.drover.model.vm.Phase;
import io.drover.model.vm.VmRecord;
import io.drover.sim.shell.SimCluster;
import io.drover.sim.world.Machine;
import io.drover.sim.world.SimHypervisor;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Tracks the copies for which a VM may be held back, by what the hypervisors do. A copy stops being one when the cluster
 * has had time to see the original run after it, or without a break since it started.
 */
public final class RivalCopies {
    /** Nanoseconds to notice and record that, while messages, calls and writes are delayed. */
    private static final long LAG = 30_000_000_000L;

    private record Copy(VmId vm, NodeId host) {}

    private static final class History {
        boolean isRunning;
        boolean isRival;
        /** Whether it may ever have run in the original's place. */
        boolean hasReplaced;

        long visibleSince;
    }

    private final SimCluster cluster;
    private final Map<Copy, History> copies = new HashMap<>();

    RivalCopies(SimCluster cluster) {
        this.cluster = cluster;
    }

    void poll(long now) {
        for (Machine machine : cluster.world().machines()) {
            for (GuestStatus guest : machine.hypervisor().definitions().copies()) {
                follow(new Copy(guest.vm(), machine.id()), guest, now);
            }
        }
    }

    private void follow(Copy copy, GuestStatus guest, long now) {
        History history = copies.computeIfAbsent(copy, _ -> new History());
        if (history.isRunning != (guest.state() == GuestState.RUNNING)) {
            history.isRunning = !history.isRunning;
            history.isRival |= history.isRunning;
            history.visibleSince = now;
        }
        if (!history.isRival) {
            return;
        }
        Optional<NodeId> worksOn = cluster.ledger().account(copy.vm).hosts().stream()
                .filter(host -> works(copy.vm, host))
                .findFirst();
        boolean isVisible = NoStartBesideCopy.isInContact(cluster, copy.host);
        history.hasReplaced |= guest.isReplica() || worksOn.isEmpty() || !isVisible;
        if (!isVisible
                || worksOn.filter(host -> NoStartBesideCopy.isInContact(cluster, host))
                        .isEmpty()) {
            history.visibleSince = now;
        } else if (now - history.visibleSince > LAG) {
            history.isRival = history.isRunning && history.hasReplaced;
        }
    }

    private boolean works(VmId vm, NodeId host) {
        SimHypervisor hypervisor = cluster.machine(host).hypervisor();
        return hypervisor.hasWorkingDisks(vm)
                && !hypervisor.hasHung(vm)
                && cluster.world()
                        .ensemble()
                        .truth(RecordKey.of(host))
                        .filter(node -> node.fencing() == FencingState.FENCED)
                        .isEmpty();
    }

    /** Returns whether a copy justifies that a VM does not run. Only one that may be running justifies a pause. */
    public boolean holdBack(VmRecord vm) {
        boolean canContinue = vm.phase() instanceof Phase.Placed placed
                && !cluster.machine(placed.owner()).isHalted()
                && cluster.machine(placed.owner())
                        .hypervisor()
                        .state(vm.id())
                        .filter(state -> state == GuestState.PAUSED || state == GuestState.SAVED)
                        .isPresent();
        return copies.entrySet().stream()
                .filter(each -> each.getKey().vm.equals(vm.id()) && each.getValue().isRival)
                .anyMatch(each -> !canContinue
                        || each.getValue().isRunning
                        || cluster.machine(each.getKey().host).isHalted());
    }
}
