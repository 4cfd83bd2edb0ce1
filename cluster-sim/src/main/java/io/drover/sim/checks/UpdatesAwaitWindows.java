package io.drover.sim.checks;

import io.drover.model.NodeId;
import io.drover.model.update.RollingUpdate;
import io.drover.sim.shell.SimCluster;
import io.drover.sim.world.SimWindowsCluster;
import java.util.Optional;

/**
 * No turn or command of a rolling update begins while another node of the host's Windows cluster is out, or paused by a
 * person. No host counts as updated while it is out, or while Drover's pause stands.
 */
final class UpdatesAwaitWindows extends Invariant {
    private final SimWindowsCluster windows;
    private final WindowsIsLeftAlone pauses;

    UpdatesAwaitWindows(SimCluster cluster, WindowsIsLeftAlone pauses, Judgements judgements) {
        super("updates await Windows", cluster, judgements);
        this.windows = cluster.world().windows();
        this.pauses = pauses;
        cluster.updates().onCommand((host, task) -> begins(host, task.text()));
    }

    @Override
    void turnBegins(NodeId host) {
        begins(host, "its turn");
    }

    private void begins(NodeId host, String what) {
        if (!windows.contains(host)) {
            return;
        }
        judges();
        for (NodeId other :
                windows.nodes().stream().filter(node -> !node.equals(host)).toList()) {
            if (isReported(windows.outSince(other))) {
                broken(host + " begins " + what + " while " + other + " is out of the Windows cluster");
            } else if (isReported(pauses.pausedByAPersonSince(other))) {
                broken(host + " begins " + what + " while a person has paused " + other + " in Windows");
            }
        }
    }

    @Override
    void turnEnds(NodeId host, Optional<RollingUpdate.Setback> setback) {
        if (setback.isPresent() || !windows.contains(host)) {
            return;
        }
        judges();
        Optional<Long> pausedSince =
                windows.pause(host).filter(SimWindowsCluster.Pause::isByDrover).map(SimWindowsCluster.Pause::since);
        if (isReported(windows.outSince(host))) {
            broken(host + " counts as updated, but is out of the Windows cluster");
        } else if (isReported(pausedSince)
                && !excuses(Excuse.DRAINED_BY_A_PERSON, cluster.manualPauses().contains(host))) {
            broken(host + " counts as updated, but Drover's pause still stands in Windows");
        }
    }

    private boolean isReported(Optional<Long> since) {
        return since.filter(at -> cluster.world().kernel().now() - at > UpdatedHostWorks.REPORTED_WITHIN)
                .isPresent();
    }
}
