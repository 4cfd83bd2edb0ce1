package io.drover.engine.coordinator.status;

import io.drover.engine.coordinator.view.ClusterView;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.operation.Operation;
import io.drover.model.operation.OperationKind;
import io.drover.model.operation.OperationStep;
import io.drover.model.operation.StepState;
import io.drover.model.vm.MigrationResult;
import io.drover.model.vm.MoveKind;
import io.drover.model.vm.Phase;
import io.drover.model.vm.VmFailure;
import io.drover.model.vm.VmRecord;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds out from the records how VMs came to their nodes, so every coordinator gives the same answer. Used by one thread,
 * for one view.
 */
public final class Arrivals {
    private final ClusterView view;
    private @Nullable Map<VmId, Placing> newest;

    /**
     * How a VM came to its node.
     *
     * @param at empty if that is no longer on record
     * @param why one sentence
     */
    record Arrival(Optional<Instant> at, String why) {}

    /** A finished step that started or moved a VM. */
    private record Placing(Operation operation, OperationStep step, Instant at) {}

    public Arrivals(ClusterView view) {
        this.view = view;
    }

    /** Returns when a running VM last arrived or was restarted, if that is on record. */
    public Optional<Instant> runningSince(VmRecord vm) {
        Stream<Instant> restarts = vm.failures().stream()
                .filter(failure -> failure.generation() == vm.generation())
                .map(VmFailure::at);
        return Stream.concat(of(vm).flatMap(Arrival::at).stream(), restarts).max(Comparator.naturalOrder());
    }

    /** Returns how a VM came to its owner; empty if it has no owner. */
    Optional<Arrival> of(VmRecord vm) {
        return vm.phase() instanceof Phase.Stopped
                ? Optional.empty()
                : vm.phase().node().map(node -> of(vm, node));
    }

    private Arrival of(VmRecord vm, NodeId node) {
        Optional<VmFailure> failure =
                vm.failures().stream().filter(each -> endedStay(vm, each)).reduce((earlier, later) -> later);
        Optional<Placing> placing = Optional.ofNullable(newest().get(vm.id()))
                .filter(found ->
                        failure.filter(last -> !found.at.isAfter(last.at())).isEmpty())
                .filter(found -> found.step.kind() != MoveKind.LIVE
                        || found.step.target().equals(Optional.of(node)));
        if (placing.isPresent()) {
            return new Arrival(Optional.of(placing.get().at), text(placing.get(), node));
        }
        Optional<MigrationResult> move = vm.lastMigration()
                .filter(last -> last.outcome() == MigrationResult.Outcome.SUCCEEDED)
                .filter(last -> last.target().equals(node) && !last.source().equals(node));
        if (failure.filter(last -> move.isEmpty() || last.generation() + 1 == vm.generation())
                .isPresent()) {
            return new Arrival(failure.map(VmFailure::at), text(failure.get(), node));
        }
        return new Arrival(
                Optional.empty(),
                move.map(last -> "it moved live from " + last.source() + " to " + node + " in operation "
                                + last.operation())
                        .orElse(
                                vm.lastMigration().isEmpty()
                                        ? "it came to " + node
                                                + " when it was added or last started; no move or failover is on record"
                                        : "its record does not say how it came to " + node + "; its events may"));
    }

    /** Whether the VM lost its node over a failure, and was not just restarted in place. */
    private static boolean endedStay(VmRecord vm, VmFailure failure) {
        long ofThatStay = vm.failures().stream()
                .filter(other -> other.generation() == failure.generation())
                .count();
        return failure.generation() < vm.generation()
                && (failure.isFailover() || ofThatStay > vm.spec().maxRestarts());
    }

    private static String text(VmFailure failure, NodeId node) {
        return (failure.isFailover() ? "it failed over" : "it was relocated") + " to " + node + ", because "
                + (failure.isFailover() ? failure.node() + " was lost" : "it failed too often on " + failure.node())
                + at(failure.at());
    }

    private static String text(Placing placing, NodeId node) {
        Operation operation = placing.operation;
        String way = placing.step.source().map(source -> " from " + source).orElse("") + " to " + node;
        String what = switch (operation.kind()) {
            case START -> "it was started on " + node;
            case REPLICA_FAILOVER -> "it failed over to its replica on " + node;
            default -> (placing.step.kind() == MoveKind.LIVE ? "it moved live" : "it was stopped and moved") + way;
        };
        return what + at(placing.at) + ", because " + cause(operation) + " (operation " + operation.id() + ")";
    }

    private static String cause(Operation operation) {
        String node = operation.node().map(NodeId::value).orElse("");
        String reason = operation.reason().isEmpty() ? "" : ": " + operation.reason();
        String who = operation.isAutomatic() ? "the cluster" : operation.actor();
        return switch (operation.kind()) {
            case DRAIN -> who + " drained " + node + reason;
            case EVACUATE -> who + " evacuated " + node + reason;
            case RESUME -> who + " resumed " + node + " with failback" + reason;
            case MIGRATE, START, STOP, REPLICA_FAILOVER, REPLICA_TEST ->
                operation.isAutomatic()
                        ? operation.reason()
                        : who + (operation.isBalance() ? " balanced the cluster" : " asked for it") + reason;
        };
    }

    private static String at(Instant time) {
        return " at " + time.truncatedTo(ChronoUnit.SECONDS);
    }

    private Map<VmId, Placing> newest() {
        if (newest == null) {
            Map<VmId, Placing> found = new HashMap<>();
            for (Operation operation : view.operations().values()) {
                for (OperationStep step : operation.stepsOnVms()) {
                    boolean places = operation.kind() == OperationKind.START
                            || (step.target().isPresent() && !step.target().equals(step.source()));
                    if (places && step.state() == StepState.DONE) {
                        Placing next =
                                new Placing(operation, step, step.finishedAt().orElse(operation.createdAt()));
                        found.merge(step.vm(), next, (one, other) -> one.at.isAfter(other.at) ? one : other);
                    }
                }
            }
            newest = found;
        }
        return newest;
    }
}
