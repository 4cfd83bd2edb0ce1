package io.drover.sim.scenario;

import io.drover.model.NodeId;
import io.drover.model.VmId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * The outcome of a scenario.
 *
 * @param vms every clustered VM
 * @param fenced nodes that were proven dead at some point
 * @param refused rejected commands, with reasons
 * @param broken unmet expectations and violated invariants; empty on success
 * @param journal the latest journal lines
 * @param fingerprint a hash of everything that happened; {@link #UNREPEATABLE} for a real-time run
 */
public record Result(
        String name,
        SortedMap<VmId, OfVm> vms,
        SortedMap<NodeId, OfNode> nodes,
        List<NodeId> fenced,
        List<Stage.Answered> refused,
        List<String> broken,
        List<String> journal,
        long fingerprint) {
    /** The fingerprint of a run that no seed reproduces. */
    public static final long UNREPEATABLE = 0;

    public Result {
        fenced = List.copyOf(fenced);
        refused = List.copyOf(refused);
        broken = List.copyOf(broken);
        journal = List.copyOf(journal);
    }

    /**
     * The outcome for one VM.
     *
     * @param node the node that runs or owns it
     * @param message what it is waiting for, or empty
     * @param restarts starts after it had already run
     * @param migrations times it continued running on another node
     * @param longestOutage its longest downtime while it should have been running
     */
    public record OfVm(
            Optional<NodeId> node,
            String state,
            String message,
            int restarts,
            int migrations,
            Duration longestOutage) {}

    /** One node's state name. */
    public record OfNode(String state) {}

    /** Returns a copy without the journal, for when that was printed live. */
    public Result withoutJournal() {
        return new Result(name, vms, nodes, fenced, refused, broken, List.of(), fingerprint);
    }

    /** Returns whether every expectation holds. */
    public boolean isGood() {
        return broken.isEmpty();
    }
}
