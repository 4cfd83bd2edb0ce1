package io.drover.sim.bench;

import io.drover.coordination.RecordKind;
import io.drover.engine.coordinator.requests.Request;
import io.drover.model.NodeId;
import io.drover.model.operation.Operation;
import io.drover.model.operation.OperationState;
import io.drover.model.settings.ClusterSettings;
import io.drover.model.settings.ClusterSettingsBuilder;
import io.drover.model.settings.Rack;
import io.drover.model.settings.Racks;
import io.drover.model.text.RateText;
import io.drover.model.update.DrainPolicy;
import io.drover.model.vm.VmSpec;
import io.drover.sim.plan.PlanningProblem;
import io.drover.sim.plan.RandomProblems;
import io.drover.sim.shell.ClusterPlan;
import io.drover.sim.shell.LargeCluster;
import io.drover.sim.shell.SimCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Compares simulated drains with the least time that the links allow. */
@Command(
        name = "schedule",
        description =
                "Drains a host, a rack, and a rack behind an uplink of 40 Gbit/s in the simulator, where migrations share"
                        + " links of 10 Gbit/s, and compares the times with the links' lower bound.",
        mixinStandardHelpOptions = true)
final class ScheduleBench extends Bench {

    private static final long MILLI = 1_000_000L;
    private static final long SETTLED = 20_000 * MILLI;
    private static final long LINK = RateText.parse("10Gbit");

    @Option(names = "--nodes", defaultValue = "64", description = "Hosts, in racks of eight. Default: 64.")
    private int nodes;

    @Option(names = "--seed", defaultValue = "1", description = "Chooses the VMs. Default: 1.")
    private long seed;

    /** The time of a drain and its lower bound, in seconds. */
    record Times(double taken, double bound) {}

    @Override
    void measure(Path folder, RawFile figures) throws IOException {
        require(nodes >= 32 && nodes <= 256, "--nodes", nodes, "32 to 256");
        out().printf("%-22s %9s %9s %7s%n", "DRAIN", "TIME s", "BOUND s", "RATIO");
        row("one host", drain(RandomProblems.mixed(nodes, 1, 384, seed), 0), figures);
        row("a rack", drain(RandomProblems.mixed(nodes, 8, 384, seed), 0), figures);
        row("a rack behind 40 Gbit", drain(RandomProblems.mixed(nodes, 8, 384, seed), 4 * LINK), figures);
    }

    private void row(String what, Times times, RawFile figures) throws IOException {
        out().printf(
                        Locale.ROOT,
                        "%-22s %9.1f %9.1f %7.4f%n",
                        what,
                        times.taken,
                        times.bound,
                        times.taken / times.bound);
        out().flush();
        figures.write(figures.line(what).put("taken_s", times.taken).put("bound_s", times.bound));
    }

    /**
     * Drains a problem's closed hosts, which must be in one rack.
     *
     * @param uplink bytes per second, or 0 for no bottleneck
     */
    static Times drain(PlanningProblem problem, long uplink) {
        SimCluster cluster = cluster(problem, uplink);
        cluster.runUntil(SETTLED);
        List<NodeId> drained = problem.evacuated();
        drained.forEach(node -> cluster.console()
                .submit(
                        new Request.Drain(
                                new Request.Context("bench", "", false, ""),
                                node,
                                Optional.empty(),
                                Optional.empty(),
                                DrainPolicy.DEFAULT),
                        refusal -> {
                            if (!refusal.isEmpty()) {
                                throw new IllegalStateException(refusal);
                            }
                        }));
        List<Operation> drains = List.of();
        while (drains.size() < drained.size()
                || drains.stream().anyMatch(drain -> !drain.state().isFinal())) {
            cluster.runUntil(cluster.world().kernel().now() + 50 * MILLI);
            drains = cluster.world().ensemble().truth(RecordKind.OPERATIONS);
        }
        if (drains.stream().anyMatch(drain -> drain.state() != OperationState.COMPLETED)) {
            throw new IllegalStateException(
                    "a drain failed: " + drains.stream().map(Operation::message).toList());
        }
        LongSummaryStatistics bytes = drained.stream()
                .mapToLong(node ->
                        problem.on(node).stream().mapToLong(VmSpec::memory).sum())
                .summaryStatistics();
        double bound = Math.max((double) bytes.getMax() / LINK, uplink == 0 ? 0 : (double) bytes.getSum() / uplink);
        return new Times((cluster.world().kernel().now() - SETTLED) / 1e9, bound);
    }

    private static SimCluster cluster(PlanningProblem problem, long uplink) {
        List<ClusterPlan.Node> nodes = new ArrayList<>();
        List<ClusterPlan.Vm> vms = new ArrayList<>();
        problem.hosts().forEach(host -> {
            nodes.add(new ClusterPlan.Node(host.id(), host.memoryTotal(), 64, true, false, false, 0));
            problem.on(host.id()).forEach(vm -> vms.add(new ClusterPlan.Vm(vm, Optional.of(host.id()), true)));
        });
        Racks racks = Racks.of(problem.racks().list().stream()
                .map(rack -> new Rack(rack.name(), "", rack.nodes(), LINK, uplink))
                .toList());
        ClusterSettings settings = ClusterSettingsBuilder.builder(ClusterSettings.UNSTORED)
                // With fewer than two slots for each host, its link idles between two migrations.
                .migrationsPerCluster(16)
                .rules(problem.rules())
                .placement(ClusterSettings.UNSTORED.placement().withRacks(racks))
                .build();
        return LargeCluster.start(nodes, vms, settings, 1);
    }
}
