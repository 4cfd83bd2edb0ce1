package io.drover.sim.world;

import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.text.Words;
import io.drover.model.vm.ReplicationRole;
import io.drover.model.vm.StartAction;
import io.drover.model.vm.VmRecord;
import io.drover.model.vm.VmSpec;
import io.drover.sim.kernel.Dice;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Hyper-V Replica between the simulated hosts. Only the copy that a VM's record stands for is a {@link Guest}, so that the checks
 * follow that one. The other is one of its host's {@linkplain SimDefinitions#copies copies}. Agents see no difference.
 */
public final class SimReplication {
    private static final long SECOND = 1_000_000_000L;

    /** The moments of a failover and of a test at which a host can be disturbed. */
    public enum Event {
        FAILING_OVER,
        FAILED_OVER,
        PREPARING,
        PREPARED,
        PREPARATION_CANCELLED,
        REVERSING,
        REVERSED,
        TEST_CREATED,
        TEST_STARTED,
        TEST_REMOVED
    }

    private final World world;
    private final Dice dice;
    private final Map<VmId, List<ReplicaSide>> sides = new TreeMap<>();
    /** When each fault of a VM began. */
    private final Map<VmId, Map<ReplicationFault, Long>> faults = new TreeMap<>();

    private Consumer<Event> watcher = event -> {};

    SimReplication(World world, Dice dice) {
        this.world = world;
        this.dice = dice;
    }

    /** Registers a VM that is off, and its replica. Returns the VM with its local files. */
    public VmSpec add(
            VmSpec vm,
            NodeId primaryHost,
            NodeId replicaHost,
            StartAction action,
            boolean hasSamePath,
            Duration startDelay) {
        if (sides.isEmpty()) {
            world.ensemble().writes().observe((writer, epoch, changed) -> changed.forEach(this::follow));
        }
        String folder = hasSamePath ? "VMs" : "Replicas";
        ReplicaSide primary =
                new ReplicaSide(world.machine(primaryHost).hypervisor(), vm, "VMs", ReplicationRole.PRIMARY, action);
        ReplicaSide replica =
                new ReplicaSide(world.machine(replicaHost).hypervisor(), vm, folder, ReplicationRole.STANDBY, action);
        primary.ownDelay = startDelay;
        replica.ownDelay = startDelay;
        sides.put(vm.id(), List.of(primary, replica));
        primary.becomeGuest();
        replica.becomeCopy();
        return primary.spec;
    }

    private void follow(Ensemble.Changed change) {
        failedOverFrom(change).ifPresent(ReplicaSide::becomeCopy);
    }

    /** Returns the old copy, if this write chooses the replica for an unplanned failover. */
    public Optional<ReplicaSide> failedOverFrom(Ensemble.Changed change) {
        return change.before() instanceof VmRecord before
                        && !before.replica().isFailoverPending()
                        && change.after() instanceof VmRecord after
                        && after.replica().isFailoverPending()
                ? side(before.id(), before.phase().node().orElseThrow())
                : Optional.empty();
    }

    public boolean isUsed() {
        return !sides.isEmpty();
    }

    public boolean covers(VmId vm) {
        return sides.containsKey(vm);
    }

    /** Returns both copies of a VM, or none if it is not replicated. */
    public List<ReplicaSide> sides(VmId vm) {
        return sides.getOrDefault(vm, List.of());
    }

    public Optional<ReplicaSide> side(VmId vm, NodeId host) {
        return covers(vm)
                ? sides(vm).stream().filter(side -> side.node().equals(host)).findFirst()
                : Optional.empty();
    }

    public List<ReplicaSide> on(NodeId host) {
        return sides.keySet().stream().flatMap(vm -> side(vm, host).stream()).toList();
    }

    ReplicaSide peerOf(ReplicaSide side) {
        List<ReplicaSide> both = sides(side.spec.id());
        return both.get(1 - both.indexOf(side));
    }

    /** Follows Microsoft's steps, if a VM has failed over and both hosts are up. The old copy becomes a replica first. */
    public void reverse(VmId vm) {
        for (ReplicaSide side : sides(vm)) {
            if (side.role == ReplicationRole.PROMOTED && side.reaches(peerOf(side))) {
                peerOf(side).becomeStandby();
                world.kernel().after(dice.between(0, 4 * SECOND), () -> {
                    if (side.role == ReplicationRole.PROMOTED && side.reaches(peerOf(side))) {
                        side.role = ReplicationRole.PRIMARY;
                    }
                });
            }
        }
    }

    /** Begins or ends a fault. */
    public void fault(VmId vm, ReplicationFault fault, boolean isPresent) {
        Map<ReplicationFault, Long> present = faults.computeIfAbsent(vm, _ -> new EnumMap<>(ReplicationFault.class));
        if (isPresent) {
            present.putIfAbsent(fault, world.kernel().now());
        } else {
            present.remove(fault);
        }
    }

    /** Returns whether a fault has lasted since a virtual time in nanoseconds. */
    public boolean hasHadSince(VmId vm, ReplicationFault fault, long time) {
        return faults.getOrDefault(vm, Map.of()).getOrDefault(fault, Long.MAX_VALUE) <= time;
    }

    /** Ends all faults. */
    public void mend() {
        faults.clear();
    }

    /** Returns false for a copy that is prepared for a planned failover. Otherwise notes that it writes from now on. */
    boolean letsRun(VmId vm, NodeId host) {
        Optional<ReplicaSide> side = side(vm, host);
        side.filter(copy -> !copy.isPrepared).ifPresent(copy -> copy.hasUnsentWrites = true);
        return side.filter(copy -> copy.isPrepared).isEmpty();
    }

    /** Cancels the preparation of an old copy and runs it for some seconds, if the host that it has failed over to is off. */
    public void runOldCopy(VmId vm) {
        for (ReplicaSide side : sides(vm)) {
            Machine machine = world.machine(side.node());
            SimHypervisor host = machine.hypervisor();
            if (side.isPrepared
                    && machine.isAwake()
                    && host.definitions().hasCopy(vm)
                    && !world.machine(side.peer().node()).isPowered()) {
                world.journal().note("somebody cancels the planned failover of " + vm + ", and runs its old copy");
                host.plannedFailovers().cancel(side);
                host.definitions().runCopy(vm, true);
                world.kernel()
                        .after(
                                dice.between(SECOND, 15 * SECOND),
                                () -> host.definitions().runCopy(vm, false));
            }
        }
    }

    /** Sets the listener for the steps of failovers and tests. */
    public void watch(Consumer<Event> next) {
        watcher = next;
    }

    void announce(ReplicaSide side, Event event) {
        world.journal().note("the replica of " + side.spec.id() + " on " + side.node() + ": " + Words.of(event));
        world.outsider().awaitPolls();
        watcher.accept(event);
    }
}
