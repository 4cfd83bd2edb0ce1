package io.drover.engine.history;

import io.drover.engine.coordinator.view.ClusterView;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.history.DecidedFailover;
import io.drover.model.operation.OperationKind;
import io.drover.model.operation.OperationStep;
import io.drover.model.vm.VmFailure;
import io.drover.model.vm.VmRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Copies each failover from the records into the history. A VM's record forgets its failures, and operations are deleted.
 * Not thread-safe.
 */
final class DecidedFailovers {
    /** An earlier one was copied by the coordinator of its time. */
    private static final Duration RECENT = Duration.ofMinutes(10);

    private final Set<Key> copied = new HashSet<>();

    private record Key(VmId vm, Instant at, boolean isToReplica) {}

    /** Returns the failovers that no earlier call has returned. */
    List<DecidedFailover> newIn(ClusterView view) {
        Instant since = view.now().minus(RECENT);
        copied.removeIf(key -> !key.at.isAfter(since));
        List<DecidedFailover> found = new ArrayList<>();
        for (VmRecord vm : view.vms().values()) {
            for (VmFailure failure : vm.failures()) {
                if (failure.isFailover() && isNew(new Key(vm.id(), failure.at(), false), since)) {
                    found.add(new DecidedFailover(
                            vm.id().value(),
                            failure.at(),
                            failure.node().value(),
                            lostAt(view, failure.node(), failure.at()),
                            vm.spec().isProtected(),
                            false,
                            Optional.empty(),
                            List.of()));
                }
            }
        }
        view.operations().values().stream()
                .filter(operation -> operation.kind() == OperationKind.REPLICA_FAILOVER)
                .flatMap(operation -> operation.steps().stream())
                .forEach(step -> step.startedAt()
                        .filter(at -> isNew(new Key(step.vm(), at, true), since))
                        .ifPresent(at -> found.add(toReplica(view, step, at))));
        return found;
    }

    private boolean isNew(Key key, Instant since) {
        return key.at.isAfter(since) && copied.add(key);
    }

    private static DecidedFailover toReplica(ClusterView view, OperationStep step, Instant at) {
        NodeId host = step.source().orElseThrow();
        return new DecidedFailover(
                step.vm().value(),
                at,
                host.value(),
                lostAt(view, host, at),
                false,
                true,
                step.safeUntil(),
                step.unreplicatedDisks());
    }

    /** Returns when a host was last fenced before a failover. */
    private static Optional<Instant> lostAt(ClusterView view, NodeId host, Instant failover) {
        return view.node(host).stream()
                .flatMap(node -> node.record().departures().stream())
                .filter(at -> !at.isAfter(failover))
                .max(Comparator.naturalOrder());
    }
}
