package io.drover.engine.ensemble;

import io.drover.model.NodeId;
import io.drover.model.problem.CoordinatorFaults;
import io.drover.model.problem.Fault;
import io.drover.model.problem.FaultRemedy;
import java.util.List;
import java.util.Optional;

/** Explains why the embedded ensemble has no majority. Pure. */
public final class MissingMajority {
    private MissingMajority() {}

    /**
     * A member of the ensemble.
     *
     * @param node empty if this host has never learned which node runs it
     * @param address where clients reach it
     */
    public record Server(Optional<NodeId> node, String address, ServerCondition condition) {}

    /** Returns the problem as {@code self} sees it; empty if enough members could vote. */
    public static Optional<Fault> explain(NodeId self, List<Server> members) {
        List<Server> silent = inCondition(ServerCondition.SILENT, members);
        List<Server> damaged = inCondition(ServerCondition.DAMAGED, members);
        if (members.isEmpty() || inCondition(ServerCondition.INTACT, members).size() > members.size() / 2) {
            return Optional.empty();
        }
        Fault fault = CoordinatorFaults.noServerMajority(names(silent), names(damaged));
        if (silent.isEmpty()) {
            return Optional.of(fault.withRemedy(FaultRemedy.ACCEPT_DATA_LOSS).affecting(nodes(damaged), List.of()));
        }
        // This host is evidently up, so starting it is no remedy.
        FaultRemedy remedy = nodes(silent).contains(self) ? FaultRemedy.REPAIR_SERVER : FaultRemedy.BRING_HOSTS_BACK;
        return Optional.of(fault.withRemedy(remedy).affecting(nodes(silent), List.of()));
    }

    private static List<Server> inCondition(ServerCondition condition, List<Server> servers) {
        return servers.stream()
                .filter(server -> server.condition() == condition)
                .toList();
    }

    private static List<String> names(List<Server> servers) {
        return servers.stream()
                .map(server -> server.node().map(NodeId::value).orElse(server.address()))
                .toList();
    }

    private static List<NodeId> nodes(List<Server> servers) {
        return servers.stream().flatMap(server -> server.node().stream()).toList();
    }
}
