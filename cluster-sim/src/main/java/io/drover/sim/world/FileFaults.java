package io.drover.sim.world;

import io.drover.model.NodeId;
import io.drover.model.VmId;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** The faults that wait for an agent's file operation, and the errors that have begun and still last. */
public final class FileFaults {
    /** What happens at the chosen operation. Each fault has a length. */
    public enum Kind {
        /** The agent dies before it, and restarts after that time. */
        AGENT_CRASH,
        /** The host loses power before it, for that time. */
        HOST_CRASH,
        /** The agent freezes before it, for that time. */
        FREEZE,
        /** The operation waits for that time, while the rest of the agent runs. */
        STALL,
        /** The operation times out, and still takes effect after that time. */
        SLOW,
        /** For that time the share has no room for this agent's files. */
        FULL,
        /** For that time the agent does not reach the share. */
        UNREACHABLE,
        /** For that time the agent is denied access. */
        DENIED,
        /** For that time operations fail with an error that proves nothing. */
        UNKNOWN
    }

    /**
     * A planned fault.
     *
     * @param node counts only this host's operations; empty for those of all
     * @param strikes is told the host, and crashes or freezes it if the kind says so
     */
    public record Planned(VmId vm, Optional<NodeId> node, Kind kind, long nanos, Consumer<NodeId> strikes) {}

    private record Lasting(Kind kind, long until) {}

    private final Map<Planned, Integer> operationsLeft = new LinkedHashMap<>();
    private final Map<NodeId, Lasting> errors = new HashMap<>();

    FileFaults() {}

    /** Plans a fault that lets this many operations on its VM's files pass first. */
    public void plan(Planned fault, int operations) {
        operationsLeft.put(fault, operations);
    }

    public void clear() {
        operationsLeft.clear();
        errors.clear();
    }

    /** Counts an operation, and returns the fault that strikes it. */
    Optional<Planned> count(VmId vm, NodeId host) {
        for (Planned fault : List.copyOf(operationsLeft.keySet())) {
            if (fault.vm.equals(vm)
                    && fault.node.orElse(host).equals(host)
                    && operationsLeft.merge(fault, -1, Integer::sum) < 0) {
                operationsLeft.remove(fault);
                return Optional.of(fault);
            }
        }
        return Optional.empty();
    }

    void beginError(NodeId host, Kind kind, long until) {
        errors.put(host, new Lasting(kind, until));
    }

    /** Returns the error that still lasts for a host's agent. */
    Optional<Kind> error(NodeId host, long now) {
        return Optional.ofNullable(errors.get(host))
                .filter(error -> now < error.until)
                .map(Lasting::kind);
    }
}
