package io.drover.node;

import io.drover.model.VmId;
import io.drover.model.report.ReplicaOrder;
import io.drover.model.report.ReplicaResult;
import io.drover.model.vm.ReplicatedCopy;
import io.drover.model.vm.ReplicationRole;
import io.drover.model.vm.ReplicationState;
import io.drover.node.port.Irreversible;
import io.drover.node.port.Log;
import io.drover.node.port.Loop;
import io.drover.node.port.PlannedFailoverCalls;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/**
 * Carries out the coordinator's orders for planned failovers. Each order is repeated while it stands, and ends with a read of
 * the copy, so a result always says what is true now. The calls for one VM never overlap, so a slow cancellation cannot
 * undo a later preparation. Runs on the node's loop.
 */
final class PlannedFailoverTasks {
    /** Leaves workers for polls and starts. */
    private static final int CALLS_AT_ONCE = 3;

    private static final Duration REPEAT = Duration.ofMillis(900);
    private static final Duration REPEAT_AFTER_FAILURE = Duration.ofSeconds(3);
    /** An older read no longer describes the copy, and an order that was not repeated for this long may be withdrawn. */
    private static final Duration CURRENT = Duration.ofSeconds(15);

    private final Loop loop;
    private final PlannedFailoverCalls host;
    private final Irreversible irreversible;
    private final Consumer<VmId> changed;
    private final Map<ReplicaOrder, Task> tasks = new LinkedHashMap<>();
    private final Set<VmId> busy = new HashSet<>();
    /** Each VM's last preparation. It outlasts a moment without orders, as during an election. */
    private final Map<VmId, Preparation> preparations = new HashMap<>();

    private long preparationsSoFar;

    /** @param number tells its job from all others in this process */
    private record Preparation(ReplicaOrder order, long number) {}

    private static final class Task {
        final ReplicaOrder order;

        Instant dueAt = Instant.MIN;
        Optional<ReplicaResult> result = Optional.empty();
        Instant resultExpiresAt = Instant.MIN;
        /** Whether a check has tested the connection or asked to resume, which it does once. */
        boolean hasAsked;
        /** Read by workers. */
        volatile Instant standsUntil = Instant.MIN;

        Task(ReplicaOrder order) {
            this.order = order;
        }
    }

    /** Takes a listener for the VMs about which there is a new result. */
    PlannedFailoverTasks(Loop loop, PlannedFailoverCalls host, Log log, Consumer<VmId> changed) {
        this.loop = loop;
        this.host = host;
        this.irreversible = new Irreversible(log);
        this.changed = changed;
    }

    /** Applies the standing orders, which come with every answer of the coordinator. */
    void obey(List<ReplicaOrder> orders) {
        tasks.values().stream()
                .filter(task -> !orders.contains(task.order))
                .forEach(task -> task.standsUntil = Instant.MIN);
        tasks.keySet().retainAll(orders);
        for (ReplicaOrder order : orders) {
            if (order.kind().isOfPlannedFailover()) {
                Task task = tasks.computeIfAbsent(order, Task::new);
                task.standsUntil = loop.instant().plus(CURRENT);
            }
        }
        beginDue();
    }

    /** The order that has waited longest goes first. */
    private void beginDue() {
        tasks.values().stream()
                .filter(task -> !busy.contains(task.order.vm())
                        && stands(task)
                        && !loop.instant().isBefore(task.dueAt))
                .sorted(Comparator.comparing(task -> task.dueAt))
                .limit(CALLS_AT_ONCE - busy.size())
                .toList()
                .forEach(this::begin);
    }

    private boolean stands(Task task) {
        return loop.instant().isBefore(task.standsUntil);
    }

    private void begin(Task task) {
        busy.add(task.order.vm());
        loop.when(act(task), (percent, failure) -> {
            if (failure != null) {
                finish(task, ReplicaFailures.result(task.order, failure), loop.instant());
                return;
            }
            Instant askedAt = loop.instant();
            loop.when(host.read(task.order.hypervisorId()), (copy, unread) -> {
                if (unread != null) {
                    finish(task, ReplicaFailures.result(task.order, unread), loop.instant());
                } else if (task.order.kind() == ReplicaOrder.Kind.CHECK && !task.hasAsked) {
                    check(task, copy, askedAt);
                } else {
                    finish(task, ReplicaResult.success(task.order, copy, percent), askedAt);
                }
            });
        });
    }

    /** Returns the progress in percent, which only a synchronization has. */
    private CompletionStage<Integer> act(Task task) {
        String guid = task.order.hypervisorId();
        return switch (task.order.kind()) {
            case CHECK, READ -> CompletableFuture.completedStage(0);
            case SYNCHRONIZE -> host.prepareFailover(guid, numberOf(task.order));
            case CANCEL -> host.cancelPreparation(guid).thenApply(done -> 0);
            case REVERSE ->
                irreversible
                        .reverseReplication(host, task.order.vm(), guid, () -> stands(task))
                        .thenApply(done -> 0);
            case PREPARE, DELAY_START, FAIL_OVER, SAVE_OLD_COPY, CONFIRM_OFF, TEST ->
                throw new AssertionError("not of a planned failover: " + task.order);
        };
    }

    private long numberOf(ReplicaOrder order) {
        Preparation last = preparations.get(order.vm());
        if (last == null || !last.order.equals(order)) {
            last = new Preparation(order, ++preparationsSoFar);
            preparations.put(order.vm(), last);
        }
        return last.number;
    }

    private void check(Task task, ReplicatedCopy copy, Instant askedAt) {
        ReplicaResult read = ReplicaResult.success(task.order, copy, 0);
        boolean isReplica = copy.role() == ReplicationRole.STANDBY;
        if (!isReplica && !(copy.role() == ReplicationRole.PRIMARY && copy.state() == ReplicationState.ERROR)) {
            finish(task, read, askedAt);
            return;
        }
        String guid = task.order.hypervisorId();
        loop.when(isReplica ? host.testReverseConnection(guid) : host.resumeReplication(guid), (done, failure) -> {
            task.hasAsked = failure == null;
            finish(task, failure == null ? read : ReplicaFailures.result(task.order, failure), askedAt);
        });
    }

    private void finish(Task task, ReplicaResult result, Instant askedAt) {
        boolean isNews = !task.result.equals(Optional.of(result));
        busy.remove(task.order.vm());
        task.result = Optional.of(result);
        task.resultExpiresAt = askedAt.plus(CURRENT);
        task.dueAt = loop.instant().plus(result.isSuccess() ? REPEAT : REPEAT_AFTER_FAILURE);
        if (isNews) {
            changed.accept(task.order.vm());
        }
        beginDue();
    }

    /** Returns the current results of the standing orders. */
    List<ReplicaResult> results() {
        return tasks.values().stream()
                .filter(task -> loop.instant().isBefore(task.resultExpiresAt))
                .flatMap(task -> task.result.stream())
                .toList();
    }
}
