package io.drover.engine.update;

import io.drover.model.NodeId;
import io.drover.model.text.Summaries;
import io.drover.model.update.RollingUpdate;
import io.drover.model.update.TurnReport;
import io.drover.model.update.UpdateHistory;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Says whether a host may get its update command. An unproven host itself may get it again, which may repair it. Pure.
 *
 * @param formerAgents the nodes whose agents are of release 0.8, which would coordinate without this gate
 */
public record UpdateGate(UpdateHistory history, List<NodeId> formerAgents) {
    public UpdateGate {
        formerAgents = List.copyOf(formerAgents);
    }

    /** Returns whether an agent of this version knows neither the gate nor the trials. */
    public static boolean isFormer(String version) {
        return version.startsWith("0.8.");
    }

    /** Returns why every update command has to wait, worded to follow "because". */
    public Optional<String> awaitedUpgrade() {
        return formerAgents.isEmpty()
                ? Optional.empty()
                : Optional.of("the agent of " + Summaries.names(formerAgents)
                        + " has to be upgraded first: release 0.8 does not keep a bad patch on one host");
    }

    /** Returns the reports of the other unproven hosts, if they are too many for the run's current host. */
    public List<TurnReport> barring(RollingUpdate run) {
        List<TurnReport> others = history.unprovenHosts().stream()
                .filter(host -> !run.isAt(host))
                .flatMap(host -> history.of(host).turn().stream())
                .toList();
        return others.size() > run.maxUnproven() ? others : List.of();
    }

    /** Returns why an unproven host keeps the next one back, worded to follow "because". */
    public static String why(TurnReport unproven) {
        return unproven.node()
                + (unproven.failure().isPresent()
                        ? " did not work after its last update"
                        : " is unproven since its last update")
                + ", and the same patch could break the next host";
    }

    /**
     * Orders the hosts of a run whose order nobody has chosen. Unproven hosts come first. Those without a VM that returns
     * come last, because a VM that takes its files along is never moved only for a trial.
     */
    public List<NodeId> inOrder(List<NodeId> hosts, Predicate<NodeId> isLeftOver, Predicate<NodeId> hasVmThatReturns) {
        return hosts.stream()
                .sorted(Comparator.comparing(
                                (NodeId host) -> history.of(host).unproven().isEmpty())
                        .thenComparing(isLeftOver.negate()::test)
                        .thenComparing(hasVmThatReturns.negate()::test))
                .toList();
    }
}
