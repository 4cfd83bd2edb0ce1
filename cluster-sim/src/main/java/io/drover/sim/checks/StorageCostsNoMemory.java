package io.drover.sim.checks;

import io.drover.coordination.RecordKey;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.operation.Operation;
import io.drover.model.vm.StopRequest;
import io.drover.model.vm.VmRecord;
import io.drover.model.vm.VmSpec;
import io.drover.sim.shell.ClusterPlan;
import io.drover.sim.shell.SimCluster;
import io.drover.sim.world.Ensemble;
import io.drover.sim.world.GuestEvent;
import io.drover.sim.world.Machine;
import io.drover.sim.world.SimShares;
import io.drover.sim.world.Truth;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * No guest is turned off for its storage while it works, while no other host could open its files, or within five minutes
 * of an outage of all hosts from which its own has not recovered. What counts is the time before the decision, because
 * nobody can know what happens after it.
 */
final class StorageCostsNoMemory extends Invariant {
    /** The age that a host's answer and its report may have together. */
    private static final long NEWS = 20_000_000_000L;

    /** Hosts need up to this long to conclude from all their samples that a share hangs. */
    private static final long NOTICED = 40_000_000_000L;

    private static final long RECONNECT_WAIT = 300_000_000_000L;

    private final Executions executions;
    private final Map<VmId, Long> lostByAllSince = new HashMap<>();
    private final Map<Place, Long> reconnectUntil = new HashMap<>();
    private final List<VmSpec> onShares;
    private final Map<Place, Long> idleAt = new HashMap<>();
    private final Map<Place, Long> wayOutAt = new HashMap<>();

    /** What was wrong with the request to turn a VM off, when it was made. */
    private final Map<VmId, String> objections = new HashMap<>();

    private record Place(VmId vm, NodeId host) {}

    StorageCostsNoMemory(SimCluster cluster, Executions executions, Judgements judgements) {
        super("storage costs no memory in vain", cluster, judgements);
        this.executions = executions;
        this.onShares = cluster.plan().vms().stream()
                .map(ClusterPlan.Vm::spec)
                .filter(vm -> SimShares.nameOf(vm).isPresent())
                .toList();
    }

    @Override
    void poll(long now) {
        for (VmSpec vm : onShares) {
            executions.record(vm.id()).flatMap(record -> record.phase().node()).ifPresent(owner -> {
                Place place = new Place(vm.id(), owner);
                if (!cluster.machine(owner).hypervisor().hasWorkingDisks(vm.id())) {
                    idleAt.put(place, now);
                }
                if (couldStartElsewhere(vm, cluster.machine(owner))) {
                    wayOutAt.put(place, now);
                }
                followOutage(SimShares.nameOf(vm).orElseThrow(), place, now);
            });
        }
    }

    private void followOutage(String share, Place place, long now) {
        boolean isLostByAll = true;
        for (Machine machine : cluster.world().machines()) {
            if (!machine.hypervisor().shares().hasLost(share)) {
                isLostByAll = false;
                reconnectUntil.remove(new Place(place.vm(), machine.id()));
            }
        }
        if (!isLostByAll) {
            lostByAllSince.remove(place.vm());
        } else if (now - lostByAllSince.computeIfAbsent(place.vm(), _ -> now) > NOTICED) {
            reconnectUntil.put(place, now + RECONNECT_WAIT);
        }
    }

    /** On either hypervisor, a host that has lost the share cannot release its locks. The file server has to drop them. */
    private boolean couldStartElsewhere(VmSpec vm, Machine owner) {
        SimShares own = owner.hypervisor().shares();
        return (own.opens(vm) || own.isDropped(vm.id()))
                && cluster.world().machines().stream()
                        .anyMatch(other -> !other.id().equals(owner.id())
                                && other.isUp()
                                && other.hypervisor().shares().opens(vm));
    }

    @Override
    void committed(NodeId writer, Optional<Long> epoch, List<Ensemble.Changed> changed) {
        for (Ensemble.Changed change : changed) {
            if (change.before() instanceof VmRecord before
                    && change.after() instanceof VmRecord after
                    && !after.stopRequest().equals(before.stopRequest())) {
                objections.remove(after.id());
                after.stopRequest()
                        .filter(request -> request.turnOff()
                                && SimShares.nameOf(after.spec()).isPresent())
                        .flatMap(request -> after.phase().node())
                        .flatMap(owner -> objection(new Place(after.id(), owner)))
                        .ifPresent(why -> objections.put(after.id(), why));
            }
        }
    }

    private Optional<String> objection(Place place) {
        judges();
        long lately = cluster.world().kernel().now() - NEWS;
        if (idleAt.getOrDefault(place, Long.MIN_VALUE) < lately) {
            return Optional.of("it worked");
        }
        if (cluster.world().kernel().now() < reconnectUntil.getOrDefault(place, Long.MIN_VALUE)) {
            return Optional.of("all hosts had lost its share less than five minutes before");
        }
        return wayOutAt.getOrDefault(place, Long.MIN_VALUE) < lately
                ? Optional.of("no other host could open its files")
                : Optional.empty();
    }

    @Override
    void changes(Truth.Change change) {
        String why = objections.get(change.vm());
        boolean isByTheCluster = why != null
                && executions
                        .record(change.vm())
                        .flatMap(VmRecord::stopRequest)
                        .map(StopRequest::operation)
                        .flatMap(operation -> cluster.world().ensemble().truth(RecordKey.of(operation)))
                        .filter(Operation::isAutomatic)
                        .isPresent();
        if (isByTheCluster && change.why() == GuestEvent.TURNED_OFF) {
            broken(change.vm() + " is turned off on " + change.host() + " for its storage, although " + why);
        }
    }
}
