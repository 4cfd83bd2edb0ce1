package io.drover.sim.bench;

import io.drover.engine.coordinator.requests.Request;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.node.FencingState;
import io.drover.model.node.NodeRecord;
import io.drover.model.settings.ClusterSettings;
import io.drover.model.settings.LeaseTerms;
import io.drover.model.vm.VmSpec;
import io.drover.sim.checks.Checks;
import io.drover.sim.shell.ClusterPlan;
import io.drover.sim.shell.SimCluster;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import tools.jackson.databind.node.ObjectNode;

/** The same crashes as {@code bench failover}, in virtual time. */
@Command(
        name = "failover-simulated",
        description =
                "How long VMs stand still when their host loses its power, in the simulator's time: detection, proof"
                        + " and start, with and without fencing devices, of the coordinator's host and of another one.",
        mixinStandardHelpOptions = true)
final class SimulatedFailoverBench extends Bench {
    private static final long SECOND = 1_000_000_000L;

    /** By then the cluster is healthy for any seed. */
    private static final long SETTLED = 60 * SECOND;

    private static final long LIMIT = SETTLED + 120 * SECOND;
    private static final long MEMORY = 1L << 30;
    private static final int DRIFT_PPM = 100;
    private static final Duration STEP = Duration.ofMillis(250);
    private static final int CUTS = 5;
    private static final NodeId HOST = new NodeId("node1");
    private static final VmId BYSTANDER = new VmId("bystander");

    @Option(names = "--runs", defaultValue = "200", description = "Crashes of each kind. Default: 200.")
    private int runs;

    @Option(names = "--vms", defaultValue = "1", description = "VMs on the host that dies. Default: 1.")
    private int vms;

    @Option(
            names = "--hyperv",
            description = "Use the lease of a new Hyper-V cluster, which has more time to pause VMs.")
    private boolean isHyperv;

    @Option(
            names = "--callers",
            defaultValue = "0",
            description =
                    "Callers that change a setting of another VM without a pause during the failover. Default: 0.")
    private int callers;

    /** Event times, in nanoseconds of virtual time since the crash. */
    private static final class Moments {
        private Optional<Long> suspected = Optional.empty();
        private Optional<Long> fenced = Optional.empty();
        private Optional<Long> first = Optional.empty();
        private long last;
    }

    @Override
    void measure(Path folder, RawFile figures) throws IOException {
        require(runs > 0, "--runs", runs, "> 0");
        require(vms > 0 && vms <= 200, "--vms", vms, "1 to 200");
        require(callers >= 0 && callers <= 100, "--callers", callers, "0 to 100");
        out().printf(
                        "%-12s %-7s %6s %10s %10s %10s %12s %12s %12s%n",
                        "VICTIM",
                        "FENCING",
                        "RUNS",
                        "DETECTION",
                        "PROOF",
                        "START",
                        "FIRST P50",
                        "LAST P50",
                        "CPU MAX s");
        for (boolean isFenced : new boolean[] {false, true}) {
            kind(isFenced, false, figures);
            kind(isFenced, true, figures);
        }
        Duration unnoticed = settings().lease().duration();
        while (!unnoticed.isZero() && !isUnnoticed(unnoticed)) {
            unnoticed = unnoticed.minus(STEP);
        }
        figures.write(figures.line("blip").put("vms", vms).put("unnoticed_ms", unnoticed.toMillis()));
        out().printf(
                        Locale.ROOT,
                        "longest outage of the host's network that no VM noticed: %.2f s%n",
                        unnoticed.toMillis() / 1e3);
    }

    /** Cuts the host off for this long, at several points between two renewals. */
    private boolean isUnnoticed(Duration outage) {
        SimCluster cluster = new SimCluster(plan(false), 1, 0);
        BooleanSupplier isNoticed = () ->
                names().anyMatch(vm -> cluster.ledger().account(vm).hosts().isEmpty());
        for (int cut = 1; cut <= CUTS && !isNoticed.getAsBoolean(); cut++) {
            long at = cut * (SETTLED + SECOND / 2 / CUTS);
            cluster.runUntil(at);
            cluster.world().network().attach(cluster.machine(HOST).number(), false);
            cluster.runUntil(at + outage.toNanos(), isNoticed);
            cluster.world().network().attach(cluster.machine(HOST).number(), true);
            cluster.runUntil(at + SETTLED / 2, isNoticed);
        }
        return !isNoticed.getAsBoolean();
    }

    private void kind(boolean hasDevices, boolean ofCoordinator, RawFile figures) throws IOException {
        Sample detection = new Sample();
        Sample proof = new Sample();
        Sample start = new Sample();
        Sample first = new Sample();
        Sample last = new Sample();
        Sample cpu = new Sample();
        // The seed decides which node coordinates.
        for (long seed = 1; first.size() < runs; seed++) {
            long cpuBefore = threadCpuNanos();
            Optional<Moments> found = crash(seed, hasDevices, ofCoordinator);
            if (found.isEmpty()) {
                continue;
            }
            cpu.add(millis(threadCpuNanos() - cpuBefore));
            Moments moments = found.get();
            double suspected = millis(moments.suspected.orElseThrow());
            double fenced = millis(moments.fenced.orElseThrow());
            double begun = millis(moments.first.orElseThrow());
            detection.add(suspected);
            proof.add(fenced - suspected);
            start.add(begun - fenced);
            first.add(begun);
            last.add(millis(moments.last));
            ObjectNode line = figures.line(ofCoordinator ? "coordinator" : "other")
                    .put("seed", seed)
                    .put("fencing", hasDevices)
                    .put("vms", vms)
                    .put("callers", callers);
            figures.write(line.put("detection_ms", suspected)
                    .put("proof_ms", fenced - suspected)
                    .put("start_ms", begun - fenced)
                    .put("first_ms", begun)
                    .put("last_ms", millis(moments.last)));
        }
        out().printf(
                        Locale.ROOT,
                        "%-12s %-7s %6d %10.2f %10.2f %10.2f %12.2f %12.2f %12.2f%n",
                        ofCoordinator ? "coordinator" : "other",
                        hasDevices ? "device" : "leases",
                        first.size(),
                        detection.median() / 1e3,
                        proof.median() / 1e3,
                        start.median() / 1e3,
                        first.median() / 1e3,
                        last.median() / 1e3,
                        cpu.max() / 1e3);
    }

    private static double millis(long nanos) {
        return nanos / 1e6;
    }

    /** Simulates one crash. Returns empty if the seed did not elect the requested coordinator. */
    private Optional<Moments> crash(long seed, boolean hasDevices, boolean ofCoordinator) throws IOException {
        SimCluster cluster = new SimCluster(plan(hasDevices), seed, 0);
        Checks checks = Checks.of(cluster);
        // Spread the crashes across the renewal round.
        long at = SETTLED + seed * 7_919 % 1_000 * (SECOND / 1_000);
        cluster.runUntil(at);
        boolean isCoordinators = cluster.coordinator()
                .filter(agent -> agent.machine().id().equals(HOST))
                .isPresent();
        if (isCoordinators != ofCoordinator) {
            return Optional.empty();
        }
        Moments moments = new Moments();
        cluster.world()
                .ensemble()
                .writes()
                .observe((writer, epoch, changed) -> changed.forEach(change -> {
                    if (change.after() instanceof NodeRecord node && node.id().equals(HOST)) {
                        long since = cluster.world().kernel().now() - at;
                        if (node.fencing() == FencingState.FENCING) {
                            moments.suspected = moments.suspected.or(() -> Optional.of(since));
                        } else if (node.fencing() == FencingState.FENCED) {
                            moments.fenced = moments.fenced.or(() -> Optional.of(since));
                        }
                    }
                }));
        cluster.machine(HOST).powerOff("it loses its power");
        IntStream.range(0, callers).forEach(caller -> keepCalling(cluster, caller));
        cluster.runUntil(LIMIT, () -> isOver(cluster, moments, at));
        if (!checks.violations().isEmpty() || moments.first.isEmpty() || moments.last == 0) {
            throw new IOException("seed " + seed + ": " + checks.violations() + ", or not all VMs run again");
        }
        return Optional.of(moments);
    }

    /** Sends a change, and the next as soon as that is answered. No two calls in a row have the same value. */
    private void keepCalling(SimCluster cluster, int call) {
        Request change = new Request.SetVm(
                new Request.Context("bench", "", false, ""),
                BYSTANDER,
                new TreeMap<>(Map.of("readyAfter", call % 1_000 + "s")));
        cluster.console()
                .submit(change, _ -> cluster.world().kernel().after(1, () -> keepCalling(cluster, call + callers)));
    }

    private boolean isOver(SimCluster cluster, Moments moments, long at) {
        long back = names().filter(vm -> !cluster.ledger().account(vm).hosts().isEmpty())
                .count();
        long since = cluster.world().kernel().now() - at;
        if (back > 0 && moments.first.isEmpty()) {
            moments.first = Optional.of(since);
        }
        if (back == vms) {
            moments.last = since;
        }
        return back == vms;
    }

    private Stream<VmId> names() {
        return IntStream.rangeClosed(1, vms).mapToObj(number -> new VmId("vm" + number));
    }

    private ClusterPlan plan(boolean hasDevices) {
        List<ClusterPlan.Node> nodes = IntStream.rangeClosed(1, 3)
                .mapToObj(number -> new ClusterPlan.Node(
                        new NodeId("node" + number), (vms + 4L) * MEMORY, 8, true, hasDevices, false, 0))
                .toList();
        List<ClusterPlan.Vm> all = new ArrayList<>();
        names().forEach(vm -> all.add(new ClusterPlan.Vm(VmSpec.of(vm, MEMORY), Optional.of(HOST), true)));
        if (callers > 0) {
            all.add(new ClusterPlan.Vm(VmSpec.of(BYSTANDER, MEMORY), Optional.empty(), false));
        }
        return new ClusterPlan(nodes, all, settings(), 3, DRIFT_PPM, false);
    }

    private ClusterSettings settings() {
        return isHyperv ? ClusterSettings.DEFAULTS.withLease(LeaseTerms.HYPERV) : ClusterSettings.DEFAULTS;
    }

    private static long threadCpuNanos() {
        return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
    }
}
