package io.drover.sim.shell;

import io.drover.coordination.RecordKey;
import io.drover.model.NodeId;
import io.drover.model.node.NodeMode;
import io.drover.model.node.NodeRecord;
import io.drover.model.update.Immovable;
import io.drover.sim.world.Ensemble;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The hosts that a person has drained and that nobody has resumed since. This goes by the commands that were given, so
 * that checks need not trust Drover's own record of who paused a host.
 */
public final class ManualPauses {
    private final Ensemble records;
    private final Set<NodeId> drained = new HashSet<>();
    private final Set<NodeId> withShutdowns = new HashSet<>();
    private final List<NodeId> unanswered = new ArrayList<>();

    ManualPauses(Ensemble records) {
        this.records = records;
        records.writes().observe((writer, epoch, changed) -> changed.forEach(this::forgetIfResumed));
    }

    /** Notes that a person asks for a drain. Call {@link #answered} when the request has ended. */
    public void requested(NodeId host, Immovable immovable) {
        if (immovable == Immovable.SHUT_DOWN) {
            withShutdowns.add(host);
        }
        drained.add(host);
        unanswered.add(host);
    }

    public void answered(NodeId host) {
        unanswered.remove(host);
    }

    /** Returns whether the host is paused, and a person has asked for that. */
    public boolean contains(NodeId host) {
        return drained.contains(host)
                && records.truth(RecordKey.of(host))
                        .filter(node -> node.mode() == NodeMode.PAUSED)
                        .isPresent();
    }

    /** Returns whether that person has also asked to shut down the VMs that cannot leave, until the resume. */
    public boolean shutsDownOn(NodeId host) {
        return contains(host) && withShutdowns.contains(host);
    }

    private void forgetIfResumed(Ensemble.Changed change) {
        if (change.before() instanceof NodeRecord before
                && before.mode() != NodeMode.ACTIVE
                && change.after() instanceof NodeRecord after
                && after.mode() == NodeMode.ACTIVE
                && !unanswered.contains(after.id())) {
            drained.remove(after.id());
            withShutdowns.remove(after.id());
        }
    }
}
