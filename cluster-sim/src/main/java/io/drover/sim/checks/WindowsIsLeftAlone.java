package io.drover.sim.checks;

import io.drover.model.NodeId;
import io.drover.model.OperationId;
import io.drover.model.node.NodeRecord;
import io.drover.sim.shell.SimCluster;
import io.drover.sim.world.Ensemble;
import io.drover.sim.world.GuestEvent;
import io.drover.sim.world.SimWindowsCluster;
import io.drover.sim.world.Truth;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Drover never starts, stops or moves a role other than through Windows or its guest, which {@link StoppedRolesReturn} judges. It never resumes a node that a person has paused in Windows. */
final class WindowsIsLeftAlone extends Invariant {
    private final SimWindowsCluster windows;

    /** Since when each node's record has said that Drover pauses it in Windows. */
    private final Map<NodeId, Long> orderedAt = new HashMap<>();

    private final Set<OperationId> pausing = new HashSet<>();

    WindowsIsLeftAlone(SimCluster cluster, Judgements judgements) {
        super("Windows is left alone", cluster, judgements);
        this.windows = cluster.world().windows();
        windows.listen((node, order, isRefused) -> order.failback().ifPresent(mode -> resumes(node)));
    }

    @Override
    void committed(NodeId writer, Optional<Long> epoch, List<Ensemble.Changed> changed) {
        for (Ensemble.Changed change : changed) {
            if (change.after() instanceof NodeRecord node && node.windowsPause().isPresent()) {
                // Drover may take a pause for that of an earlier operation only if a call has gone unanswered.
                if (pausing.add(node.windowsPause().get()) || windows.answers().hasUnanswered(node.id())) {
                    orderedAt.putIfAbsent(node.id(), cluster.world().kernel().now());
                }
            } else if (change.after() instanceof NodeRecord node) {
                orderedAt.remove(node.id());
            }
        }
    }

    @Override
    void changes(Truth.Change change) {
        if (windows.roles().contains(change.vm())) {
            judges();
            if (!change.why().isBy(GuestEvent.Source.WORLD) && !change.why().isBy(GuestEvent.Source.OUTSIDER)) {
                broken("the role " + change.vm() + " on " + change.host() + " " + change.why());
            }
        }
    }

    private void resumes(NodeId node) {
        judges();
        if (pausedByAPersonSince(node).isPresent()) {
            broken(node + " is resumed in Windows, where a person has paused it");
        }
    }

    /** Returns since when a person's pause of a node has stood. Windows does not say who has paused a node. */
    Optional<Long> pausedByAPersonSince(NodeId node) {
        Long ordered = orderedAt.get(node);
        return windows.pause(node)
                .filter(pause -> !pause.isByDrover())
                .map(SimWindowsCluster.Pause::since)
                .filter(since -> !excuses(
                        Excuse.PAUSED_BY_BOTH, ordered != null && since > ordered - UpdatedHostWorks.REPORTED_WITHIN));
    }
}
