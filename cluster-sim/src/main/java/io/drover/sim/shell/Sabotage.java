package io.drover.sim.shell;

import io.drover.engine.coordinator.round.Proposal;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.Findings;
import io.drover.engine.coordinator.view.FindingsBuilder;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.model.NodeId;
import io.drover.model.node.FencingState;
import io.drover.model.node.NodeRecord;
import io.drover.model.vm.Phase;
import io.drover.model.vm.VmRecord;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Applies defects to a coordinator's view and decisions. Without a defect, they pass through unchanged. */
final class Sabotage {
    private final Defects defects;

    Sabotage(Defects defects) {
        this.defects = defects;
    }

    ClusterView view(ClusterView view) {
        if (defects.isEmpty()) {
            return view;
        }
        Findings real = view.findings();
        Optional<Instant> knownSince = real.votersKnownSince();
        if (defects.has(Defect.VOTERS_CHANGE_AT_ONCE)) {
            knownSince = knownSince.map(since -> view.since());
        }
        SortedMap<NodeId, Long> onDisk = new TreeMap<>(real.votersOnDisk());
        if (defects.has(Defect.VOTERS_COUNT_UNTOLD)) {
            view.voters()
                    .members()
                    .forEach(voter -> onDisk.merge(voter, view.voters().version(), Math::max));
            view.voters()
                    .previous()
                    .forEach(voter -> onDisk.merge(voter, view.voters().version(), Math::max));
        }
        SortedMap<NodeId, SortedMap<NodeId, Long>> revocations = new TreeMap<>(real.revocations());
        if (defects.has(Defect.ADDED_VOTER_NOT_TOLD_REVOCATIONS)) {
            SortedMap<NodeId, Long> all = new TreeMap<>();
            view.nodes().forEach((id, node) -> all.put(id, node.record().incarnation()));
            view.nodes().keySet().forEach(voter -> revocations.put(voter, all));
        }
        boolean isSame = knownSince.equals(real.votersKnownSince())
                && onDisk.equals(real.votersOnDisk())
                && revocations.equals(real.revocations());
        return isSame
                ? view
                : view.withFindings(FindingsBuilder.builder(real)
                        .votersKnownSince(knownSince)
                        .votersOnDisk(onDisk)
                        .revocations(revocations)
                        .build());
    }

    List<Proposal> decisions(ClusterView view, List<Proposal> proposals) {
        if (defects.has(Defect.SUSPECTED_IS_FENCED)) {
            return proposals.stream().map(Sabotage::fencedAtOnce).toList();
        }
        if (!defects.has(Defect.TAKEN_BEFORE_PROOF) && !defects.has(Defect.PAIR_TAKEN_WITH_ONE_GONE)) {
            return proposals;
        }
        List<Proposal> more = new ArrayList<>(proposals);
        for (VmRecord vm : view.vms().values()) {
            boolean isTaken = vm.phase() instanceof Phase.Placed placed
                    && defects.has(Defect.TAKEN_BEFORE_PROOF)
                    && is(view, placed.owner(), FencingState.FENCING);
            boolean isSplit = vm.phase() instanceof Phase.Migrating migrating
                    && defects.has(Defect.PAIR_TAKEN_WITH_ONE_GONE)
                    && is(view, migrating.source(), FencingState.FENCED);
            if (isTaken || isSplit) {
                NodeId from = vm.phase().node().orElseThrow();
                more.add(new Proposal(Optional.empty(), List.of(new Proposal.Put.Vm(vm.stopped(from))), List.of()));
            }
        }
        return Collections.unmodifiableList(more);
    }

    private static boolean is(ClusterView view, NodeId node, FencingState state) {
        return Optional.ofNullable(view.nodes().get(node))
                .map(NodeView::record)
                .filter(record -> record.fencing() == state)
                .isPresent();
    }

    private static Proposal fencedAtOnce(Proposal proposal) {
        List<Proposal.Put> puts = proposal.puts().stream()
                .map(put -> put instanceof Proposal.Put.Node node && node.next().fencing() == FencingState.FENCING
                        ? new Proposal.Put.Node(fenced(node.next()))
                        : put)
                .toList();
        return new Proposal(proposal.operation(), puts, proposal.reasons());
    }

    private static NodeRecord fenced(NodeRecord suspected) {
        return suspected.withFencing(FencingState.FENCED, "it is suspected");
    }
}
