package io.drover.engine.update;

import io.drover.model.NodeId;
import io.drover.model.remedy.ActionKind;
import io.drover.model.remedy.Remedy;
import io.drover.model.update.RollingUpdate;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Keeps a patch that has broken one host from the next, until a person has dealt with that host. A suspect itself may be
 * updated again, because that may repair it. Pure.
 *
 * @param suspects the hosts that did not work after their last update, and that nobody has dismissed
 */
public record PatchGuard(List<NodeId> suspects) {
    public PatchGuard {
        suspects = List.copyOf(suspects);
    }

    /**
     * Orders the hosts of a run whose order nobody has chosen. Only a VM that returns shows that a patched host takes live
     * migrations, so the hosts without one come last.
     */
    public static List<NodeId> inOrder(List<NodeId> hosts, Predicate<NodeId> hasVmThatReturns) {
        return hosts.stream()
                .sorted(Comparator.comparing(host -> !hasVmThatReturns.test(host)))
                .toList();
    }

    /** The host that keeps others from being updated. */
    public record Suspect(NodeId host) {
        /** Worded to follow "because". */
        public String why() {
            return host + " did not work after its last update, and the same patch could break the next host";
        }

        public Remedy remedy() {
            return Remedy.of("fix the host, then", ActionKind.DISMISS_UPDATE, host);
        }
    }

    /**
     * Returns what keeps the turn of the run's current host from beginning. The run's own failures do not: its order says
     * how many of those it may have.
     */
    public Optional<Suspect> ofTurn(RollingUpdate run) {
        return against(List.of(run.current()), List.copyOf(run.failed().keySet()));
    }

    /** Returns what keeps a run over these hosts from being started or resumed. No allowance for failures applies. */
    public Optional<Suspect> ofRequest(List<NodeId> hosts) {
        return against(hosts, List.of());
    }

    private Optional<Suspect> against(List<NodeId> hosts, List<NodeId> allowed) {
        return suspects.stream()
                .filter(suspect -> !allowed.contains(suspect) && !suspects.containsAll(hosts))
                .findFirst()
                .map(Suspect::new);
    }
}
