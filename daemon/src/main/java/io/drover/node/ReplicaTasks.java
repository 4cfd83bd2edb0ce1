package io.drover.node;

import io.drover.engine.agent.ReplicaArrivals;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.report.HostAbilities;
import io.drover.model.report.ReplicaOrder;
import io.drover.model.report.ReplicaResult;
import io.drover.node.port.Log;
import io.drover.node.port.Loop;
import io.drover.node.port.ReplicaCalls;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/** Carries out the coordinator's orders about Hyper-V Replica, and keeps their results for the reports. Runs on the node's loop. */
final class ReplicaTasks {
    /** Leaves workers for polls and starts. */
    private static final int CALLS_AT_ONCE = 2;

    private static final Duration RETRY_FAILOVER = Duration.ofSeconds(3);

    /** Longer than the time to the next survey, which ends an order that has succeeded. */
    private static final Duration RETRY_PREPARATION = Duration.ofSeconds(30);

    private final Loop loop;
    private final ReplicaCalls host;
    private final Consumer<VmId> changed;
    private final ReplicaTestRunner tests;
    private final ReplicaArrivals arrivals = new ReplicaArrivals();
    private final Set<ReplicaOrder> running = new HashSet<>();
    private final Map<ReplicaOrder, LastAttempt> attempts = new LinkedHashMap<>();

    private record LastAttempt(ReplicaResult result, Instant retryAt) {}

    /** Takes a listener for the VMs about which there is a new result. */
    ReplicaTasks(NodeId self, Loop loop, ReplicaCalls host, Log log, Consumer<VmId> changed) {
        this.loop = loop;
        this.host = host;
        this.changed = changed;
        this.tests = new ReplicaTestRunner(self, loop, host, log, changed);
    }

    /** Removes the test copies that an earlier process has left. */
    void start() {
        tests.advance();
    }

    /** Applies the standing orders, which come with every answer of the coordinator. */
    void obey(List<ReplicaOrder> orders) {
        attempts.keySet().retainAll(Set.copyOf(orders));
        tests.orderIs(orders.stream()
                .filter(order -> order.kind() == ReplicaOrder.Kind.TEST)
                .findFirst());
        begin(orders, ReplicaOrder.Kind.SAVE_OLD_COPY, order -> host.saveOldCopy(order.hypervisorId()), RETRY_FAILOVER);
        begin(orders, ReplicaOrder.Kind.FAIL_OVER, order -> host.failOver(order.hypervisorId()), RETRY_FAILOVER);
        begin(orders, ReplicaOrder.Kind.CONFIRM_OFF, order -> host.confirmOff(order.hypervisorId()), RETRY_FAILOVER);
        begin(
                orders,
                ReplicaOrder.Kind.PREPARE,
                order -> host.disableAutomaticStart(order.hypervisorId()),
                RETRY_PREPARATION);
        begin(
                orders,
                ReplicaOrder.Kind.DELAY_START,
                order -> host.delayAutomaticStart(order.hypervisorId(), order.ownDelay()),
                RETRY_PREPARATION);
    }

    /** The order that has waited longest goes first, so that those which keep failing do not hold up the others. */
    private void begin(
            List<ReplicaOrder> orders,
            ReplicaOrder.Kind kind,
            Function<ReplicaOrder, CompletionStage<Void>> call,
            Duration retryAfter) {
        List<ReplicaOrder> due = orders.stream()
                .filter(order -> order.kind() == kind
                        && !running.contains(order)
                        && !loop.instant().isBefore(dueAt(order)))
                .sorted(Comparator.comparing(this::dueAt))
                .limit(CALLS_AT_ONCE - running.size())
                .toList();
        for (ReplicaOrder order : due) {
            running.add(order);
            loop.when(call.apply(order), (done, failure) -> {
                running.remove(order);
                ReplicaResult result =
                        failure == null ? ReplicaResult.success(order) : ReplicaFailures.result(order, failure);
                attempts.put(order, new LastAttempt(result, loop.instant().plus(retryAfter)));
                changed.accept(order.vm());
            });
        }
    }

    private Instant dueAt(ReplicaOrder order) {
        LastAttempt last = attempts.get(order);
        return last == null ? Instant.MIN : last.retryAt();
    }

    /** Adds its results and those of planned failovers, and the age of the replicas' data. */
    HostAbilities addTo(HostAbilities abilities, List<ReplicaResult> planned) {
        List<ReplicaResult> results = Stream.of(
                        attempts.values().stream().map(LastAttempt::result), tests.result().stream(), planned.stream())
                .flatMap(Function.identity())
                .toList();
        return results.isEmpty() && abilities.replications().isEmpty()
                ? abilities
                : abilities
                        .withReplicaResults(results)
                        .withReplications(arrivals.withDataAges(abilities.replications(), loop.instant()));
    }
}
