package io.drover.sim.plan;

import io.drover.engine.placement.Affinity;
import io.drover.engine.placement.Demand;
import io.drover.engine.placement.Host;
import io.drover.engine.placement.PlanChecker;
import io.drover.engine.placement.Planner;
import io.drover.engine.placement.Solution;
import io.drover.model.Limits;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.node.HealthLevel;
import io.drover.model.problem.Obstacles;
import io.drover.model.report.HostAbilities;
import io.drover.model.settings.AffinityRule;
import io.drover.model.settings.Rack;
import io.drover.model.settings.Racks;
import io.drover.model.vm.VmSpec;
import io.drover.model.vm.VmSpecBuilder;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.DoubleStream;

/**
 * A cluster whose closed hosts are to be emptied. Used by one thread.
 *
 * @param residents the VMs on each host
 */
public record PlanningProblem(
        List<Host> hosts, Map<NodeId, List<VmSpec>> residents, List<AffinityRule> rules, Racks racks) {

    /** Virtual processors for each processor of a host. */
    private static final int CPU_RATIO = 4;

    /** A plan may take about a second; see {@link Planner}. */
    private static final long EFFORT = 100_000_000;

    /**
     * A node of a problem.
     *
     * @param memory in bytes
     */
    public record Node(NodeId id, long memory, int cpus, String rack, boolean isEvacuated) {}

    /**
     * A VM of a problem.
     *
     * @param group no two VMs of a group may share a host; empty for none
     */
    public record Vm(VmSpec spec, NodeId node, String group) {

        static Vm of(String name, long memory, int cpus, NodeId node, String group) {
            return new Vm(
                    VmSpecBuilder.builder(VmSpec.of(new VmId(name), memory))
                            .cpus(cpus)
                            .build(),
                    node,
                    group);
        }
    }

    /** Builds a problem. Every VM must be on one of the nodes. */
    static PlanningProblem of(List<Node> nodes, List<Vm> vms) {
        Map<NodeId, List<VmSpec>> residents = new HashMap<>();
        Map<String, List<VmId>> groups = new TreeMap<>();
        for (Vm vm : vms) {
            residents.computeIfAbsent(vm.node, _ -> new ArrayList<>()).add(vm.spec);
            if (!vm.group.isEmpty()) {
                groups.computeIfAbsent(vm.group, _ -> new ArrayList<>()).add(vm.spec.id());
            }
        }
        List<Host> hosts = new ArrayList<>();
        Map<String, List<NodeId>> racks = new TreeMap<>();
        for (Node node : nodes) {
            Host host = new Host(
                    node.id,
                    node.isEvacuated ? Optional.of(Obstacles.closed("is being evacuated")) : Optional.empty(),
                    HealthLevel.HEALTHY,
                    node.memory,
                    node.memory,
                    Set.of(),
                    Set.of(),
                    List.of(),
                    (long) CPU_RATIO * node.cpus,
                    Limits.VMS_PER_NODE,
                    HostAbilities.UNKNOWN,
                    Set.of(),
                    Integer.MAX_VALUE);
            for (VmSpec vm : residents.getOrDefault(node.id, List.of())) {
                host = host.with(vm);
            }
            hosts.add(host);
            racks.computeIfAbsent(node.rack, _ -> new ArrayList<>()).add(node.id);
        }
        return new PlanningProblem(
                hosts,
                residents,
                groups.entrySet().stream()
                        .filter(group -> group.getValue().size() > 1)
                        .map(group ->
                                new AffinityRule(group.getKey(), AffinityRule.Kind.SEPARATE, group.getValue(), true))
                        .toList(),
                Racks.of(racks.entrySet().stream()
                        .map(rack -> new Rack(rack.getKey(), "", rack.getValue(), 0, 0))
                        .toList()));
    }

    public List<VmSpec> on(NodeId node) {
        return residents.getOrDefault(node, List.of());
    }

    /** Returns the nodes that are to be emptied. */
    public List<NodeId> evacuated() {
        return hosts.stream()
                .filter(host -> host.closed().isPresent())
                .map(Host::id)
                .toList();
    }

    /** Plans the evacuation, given the {@link #rules} as an index. */
    public Solution solve(Affinity affinity) {
        List<VmSpec> leaving = new ArrayList<>();
        evacuated().forEach(node -> leaving.addAll(on(node)));
        return new Planner(hosts, affinity, this::on, EFFORT).plan(Demand.of(leaving, hosts, affinity));
    }

    /**
     * Returns a solution's moves, in an order in which they can run.
     *
     * @throws IllegalStateException if the independent checker vetoes one
     */
    public List<PlanChecker.Move> moves(Solution solution) {
        Map<VmId, NodeId> sources = new HashMap<>();
        evacuated().forEach(node -> on(node).forEach(vm -> sources.put(vm.id(), node)));
        List<PlanChecker.Move> moves = new ArrayList<>();
        solution.shifts().forEach(shift -> moves.add(shift.move()));
        for (Solution.Placed placed : solution.placed()) {
            VmSpec vm = placed.demand().first();
            moves.add(new PlanChecker.Move(vm, Objects.requireNonNull(sources.get(vm.id())), placed.target()));
        }
        PlanChecker.check(hosts, moves, rules, racks).stream().findFirst().ifPresent(veto -> {
            throw new IllegalStateException(
                    "the plan is not sound: " + veto.move().vm().id() + ": " + veto.why());
        });
        return moves;
    }

    /** Returns the standard deviation of the open hosts' shares of memory in use. */
    public static double spread(Solution solution) {
        double[] shares = solution.hosts().stream()
                .filter(host -> host.closed().isEmpty())
                .mapToDouble(host -> (double) host.memoryFree() / host.memoryTotal())
                .toArray();
        double mean = DoubleStream.of(shares).average().orElse(0);
        return Math.sqrt(DoubleStream.of(shares)
                .map(share -> (share - mean) * (share - mean))
                .average()
                .orElse(0));
    }
}
