package io.drover.engine.coordinator.scheduling.targets;

import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.NodeStates;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.engine.placement.Choice;
import io.drover.model.NodeId;
import io.drover.model.NodeMode;
import io.drover.model.VmSpec;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What an operator can do when no node takes a VM. The texts go into records, so they are short and hold no figures. */
public final class Remedies {
    private Remedies() {}

    /** Returns how to open a closed node that may own the VM, and how to make an open one suit it. */
    public static String of(ClusterView view, VmSpec vm, Choice.Nowhere nowhere) {
        Optional<String> open = nowhere.refusals().stream()
                .filter(refusal -> vm.mayRunOn(refusal.node()))
                .flatMap(refusal -> view.node(refusal.node()).flatMap(node -> toOpen(node, view)).stream())
                .findFirst();
        // Room comes first: the other remedies give up something that was asked for.
        Optional<String> suit = nowhere.refusals().stream()
                .map(Choice.Refusal::remedy)
                .filter(remedy -> !remedy.isEmpty())
                .min(Comparator.comparing(remedy -> !remedy.equals(Choice.Refusal.MAKE_ROOM)));
        String remedies = Stream.concat(open.stream(), suit.stream()).collect(Collectors.joining("; or "));
        if (!remedies.isEmpty()) {
            return remedies;
        }
        return nowhere.refusals().isEmpty()
                ? "add a node"
                : "see the reason for each node: drover vm explain " + vm.id().argument();
    }

    /** Returns how to make a node take VMs again; empty if it does, or is a witness. */
    public static Optional<String> toOpen(NodeView node, ClusterView view) {
        if (node.record().witness() || NodeStates.closed(node, view).isEmpty()) {
            return Optional.empty();
        }
        NodeId id = node.id();
        return Optional.of(
                switch (NodeStates.of(node, view)) {
                    case PAUSED ->
                        node.record().mode() == NodeMode.LEAVING
                                ? "wait until " + id + " has restarted"
                                : "take " + id + " back into service: drover node resume " + id;
                    case QUARANTINED -> "end the quarantine: drover node clear-quarantine " + id;
                    case DOWN, ISOLATED -> "start the agent of " + id + ", or repair its host or network";
                    case JOINING -> "wait until " + id + " has a lease; it needs most voters: drover quorum show";
                    case UP -> "repair " + id + ": drover node show " + id;
                });
    }
}
