package io.drover.sim.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.coordination.RecordKey;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.node.NodeMode;
import io.drover.model.settings.ClusterSettings;
import io.drover.model.update.Immovable;
import io.drover.model.update.RollingUpdate;
import io.drover.model.update.RollingUpdateTask;
import io.drover.model.vm.Phase;
import io.drover.sim.checks.Checks;
import io.drover.sim.kernel.Kernel;
import io.drover.sim.shell.ClusterPlan;
import io.drover.sim.shell.SimCluster;
import io.drover.sim.world.Machine;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/** One history of a small Hyper-V cluster with an interruption, with or without a rolling update. Single use. */
final class UpdateTrial {
    private static final long SECOND = 1_000_000_000L;
    private static final long TIMEOUT = 1_500 * SECOND;
    private static final long SAMPLE_EVERY = SECOND / 4;
    private static final int JOURNAL_LINES = 600;
    private static final NodeId FIRST = new NodeId("node1");
    private static final NodeId SECOND_HOST = new NodeId("node2");

    /** The steps of the first host's turn, in their order. */
    enum Step {
        ORDERED,
        DRAINING,
        DRAINED,
        UPDATING,
        UPDATED,
        SHUTTING_DOWN,
        OFF,
        BOOTED,
        FAILING_BACK
    }

    private final SimCluster cluster;
    private final Kernel kernel;
    private final Checks checks;
    private final Stage stage;
    private final List<NodeId> nodes;

    /** The hosts that the update reboots, each with its power cycles before that. */
    private final Map<NodeId, Integer> rebooting = new HashMap<>();

    private final Map<VmId, Duration> downtime = new TreeMap<>();
    private List<VmId> down = List.of();
    private long sampledAt;

    /** Creates two hosts and a witness, or three hosts. Each host runs one VM. */
    UpdateTrial(int hosts, long seed) {
        String text = """
        nodes: [{name: node1}, {name: node2}, {name: node3, witness: %s}]
        registrations: true
        atomicSwitchOver: true
        settings: {lease.toleratedInterruption: 10s}
        vms: [{name: vm1, owner: node1}, {name: vm2, owner: node2}%s]
        until: 1h
        """.formatted(hosts == 2, hosts == 2 ? "" : ", {name: vm3, owner: node3}");
        cluster =
                new SimCluster(ScenarioReader.read(text, Path.of("update.yaml")).plan(), seed, JOURNAL_LINES);
        kernel = cluster.world().kernel();
        checks = Checks.of(cluster);
        stage = new Stage(cluster);
        nodes = cluster.plan().nodes().stream().map(ClusterPlan.Node::id).toList();
        cluster.plan().vms().forEach(vm -> downtime.put(vm.spec().id(), Duration.ZERO));
        cluster.updates().onCommand((host, task) -> {
            if (task == RollingUpdateTask.REBOOT_COMMAND) {
                rebooting.put(host, cluster.machine(host).powerCycles());
            }
        });
        cluster.runUntil(60 * SECOND);
    }

    /** Starts a rolling update, and stops the clock in this step. Fails unless it has seen each step up to that. */
    void updateUntil(Step last) {
        // Waiting for the update must take well over a minute. One that ends before the event can be short.
        Duration update = Duration.ofSeconds(last.compareTo(Step.UPDATING) <= 0 ? 120 : 10);
        stage.perform(new Act.UpdateTimes(update, Duration.ofSeconds(45)));
        stage.perform(new Act.StartMaintenance(Immovable.FAIL, Duration.ofHours(3), 0, List.of()));
        for (Step step : EnumSet.range(Step.ORDERED, last)) {
            cluster.runUntil(kernel.now() + TIMEOUT, () -> isIn(step));
            if (step == Step.UPDATING || step == Step.OFF) {
                cluster.runUntil(kernel.now() + 5 * SECOND);
            }
            assertThat(isIn(step) && run().pending().indexOf(FIRST) == 0)
                    .as(() -> "the update is in step " + step + journal())
                    .isTrue();
        }
    }

    private boolean isIn(Step step) {
        Machine host = cluster.machine(FIRST);
        Phase phase = cluster.world()
                .ensemble()
                .truth(RecordKey.of(new VmId("vm1")))
                .orElseThrow()
                .phase();
        boolean isPaused = cluster.world()
                        .ensemble()
                        .truth(RecordKey.of(FIRST))
                        .orElseThrow()
                        .mode()
                == NodeMode.PAUSED;
        boolean isUpdating = cluster.updates().isUpdating(FIRST);
        return switch (step) {
            case ORDERED -> !run().pending().isEmpty() && !isPaused;
            case DRAINING -> isPaused && phase instanceof Phase.Migrating;
            case DRAINED -> isPaused && !phase.nodes().contains(FIRST) && !isUpdating;
            case UPDATING -> isUpdating;
            case UPDATED -> !isUpdating && rebooting.isEmpty();
            case SHUTTING_DOWN -> rebooting.containsKey(FIRST) && host.isUp();
            case OFF -> host.isHalted();
            case BOOTED -> host.isUp() && isPaused;
            case FAILING_BACK -> !isPaused && phase instanceof Phase.Migrating;
        };
    }

    /**
     * Begins the event now, and plays until it and the update have ended and all VMs run.
     *
     * @param host the number of the host that it hits, 1 or 2
     * @return each VM's downtime, without the time in which no host was usable during one of the update's reboots
     */
    Map<VmId, Duration> interrupt(UpdateInterruption event, int host) {
        long end = kernel.now();
        for (Scenario.Moment moment :
                event.moments(nodes.get(host - 1), new VmId("vm" + host), host == 1 ? SECOND_HOST : FIRST, nodes)) {
            end = kernel.now() + moment.at().toNanos();
            Runnable acts = () -> moment.acts().forEach(stage::perform);
            if (moment.at().isZero()) {
                acts.run();
            } else {
                kernel.plan(end, acts);
            }
        }
        long eventEnd = end + 30 * SECOND;
        sampledAt = kernel.now();
        playUntil(eventEnd, () -> false);
        playUntil(eventEnd + TIMEOUT, () -> !run().pending().contains(FIRST));
        // The other hosts only have to finish, which costs less without reboots.
        cluster.updates().withdraw();
        playUntil(eventEnd + TIMEOUT, () -> LivenessCheck.objection(cluster).isEmpty());
        assertThat(checks.first().or(() -> LivenessCheck.objection(cluster)))
                .as(this::journal)
                .isEmpty();
        return downtime;
    }

    private void playUntil(long deadline, BooleanSupplier isDone) {
        cluster.runUntil(deadline, () -> {
            if (kernel.now() - sampledAt < SAMPLE_EVERY) {
                return false;
            }
            sample();
            return checks.isBroken() || isDone.getAsBoolean();
        });
    }

    private void sample() {
        Duration passed = Duration.ofNanos(kernel.now() - sampledAt);
        sampledAt = kernel.now();
        down.forEach(vm -> downtime.merge(vm, passed, Duration::plus));
        rebooting
                .entrySet()
                .removeIf(host -> cluster.machine(host.getKey()).isUp()
                        && cluster.machine(host.getKey()).powerCycles() > host.getValue());
        down = rebooting.isEmpty() || isAnyHostUsable()
                ? downtime.keySet().stream().filter(this::isDown).toList()
                : List.of();
    }

    /** A guest without its storage serves nobody, even if it executes. */
    private boolean isDown(VmId vm) {
        return cluster.ledger().account(vm).hosts().stream()
                .noneMatch(host -> cluster.machine(host).reachesStorage());
    }

    /** A host needs its storage, and a second node for its lease. */
    private boolean isAnyHostUsable() {
        List<ClusterPlan.Node> connected = cluster.plan().nodes().stream()
                .filter(node -> !rebooting.containsKey(node.id())
                        && cluster.isServing(node.id())
                        && cluster.world()
                                .network()
                                .isAttached(cluster.machine(node.id()).number()))
                .toList();
        return connected.size() >= 2
                && connected.stream()
                        .anyMatch(node ->
                                !node.isWitness() && cluster.machine(node.id()).reachesStorage());
    }

    RollingUpdate run() {
        return cluster.world()
                .ensemble()
                .truth(RecordKey.CONFIG)
                .flatMap(ClusterSettings::rollingUpdateRun)
                .orElse(RollingUpdate.NONE);
    }

    String journal() {
        return "\n" + String.join("\n", cluster.world().journal().lines()) + "\n";
    }
}
