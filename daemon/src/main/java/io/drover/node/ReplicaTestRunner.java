package io.drover.node;

import io.drover.model.BackOff;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.event.EventKind;
import io.drover.model.event.Reason;
import io.drover.model.event.Severity;
import io.drover.model.report.ReplicaOrder;
import io.drover.model.report.ReplicaResult;
import io.drover.model.text.DurationText;
import io.drover.node.port.Irreversible;
import io.drover.node.port.Log;
import io.drover.node.port.Loop;
import io.drover.node.port.ReplicaCalls;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Runs the test failovers of a host's replicas, one at a time. A test ends and removes its copy without the coordinator. After a
 * restart of the agent, the old copy is removed, and a test that is still ordered begins anew. Runs on the node's loop.
 */
final class ReplicaTestRunner {
    private static final Duration HEARTBEAT_LIMIT = Duration.ofMinutes(5);
    private static final Duration POLL = Duration.ofSeconds(1);
    private static final BackOff REMOVAL = new BackOff(Duration.ofSeconds(1), Duration.ofMinutes(1));

    /** After this many failures, about three minutes, the test fails. The removal is still repeated. */
    private static final int REMOVALS_TOLERATED = 9;

    private final NodeId self;
    private final Loop loop;
    private final ReplicaCalls host;
    private final Log log;
    private final Consumer<VmId> changed;
    private Optional<ReplicaOrder> wanted = Optional.empty();
    private Optional<ReplicaResult> result = Optional.empty();
    private boolean mayHaveCopy = true;
    private boolean isBusy;

    ReplicaTestRunner(NodeId self, Loop loop, ReplicaCalls host, Log log, Consumer<VmId> changed) {
        this.self = self;
        this.loop = loop;
        this.host = host;
        this.log = log;
        this.changed = changed;
    }

    void orderIs(Optional<ReplicaOrder> order) {
        wanted = order;
        advance();
    }

    /** Returns the result of the test that is ordered, once it has ended. */
    Optional<ReplicaResult> result() {
        return result.filter(found -> isWanted(found.order()));
    }

    /** Begins what is due, unless something is in progress. */
    void advance() {
        if (isBusy) {
            return;
        }
        if (mayHaveCopy) {
            isBusy = true;
            remove(Optional.empty(), 1);
        } else if (wanted.isPresent() && result().isEmpty()) {
            isBusy = true;
            mayHaveCopy = true;
            awaitHeartbeat(wanted.get(), loop.instant().plus(HEARTBEAT_LIMIT));
        }
    }

    private boolean isWanted(ReplicaOrder order) {
        return wanted.equals(Optional.of(order));
    }

    private void awaitHeartbeat(ReplicaOrder order, Instant deadline) {
        if (!isWanted(order)) {
            remove(Optional.empty(), 1);
            return;
        }
        loop.when(host.runTestCopy(order.hypervisorId()), (hasHeartbeat, failure) -> {
            boolean isOverdue = !loop.instant().isBefore(deadline);
            if (failure == null && hasHeartbeat) {
                end(ReplicaResult.success(order));
            } else if (failure != null && (isOverdue || !ReplicaFailures.isUnanswered(failure))) {
                end(ReplicaFailures.result(order, failure));
            } else if (isOverdue) {
                end(
                        failed(
                                order,
                                "its test copy sent no heartbeat within " + DurationText.format(HEARTBEAT_LIMIT)
                                        + "; check that the guest boots, and that its Heartbeat integration service is enabled"));
            } else {
                loop.after(POLL, () -> awaitHeartbeat(order, deadline));
            }
        });
    }

    private void end(ReplicaResult verdict) {
        remove(Optional.of(verdict), 1);
    }

    /** The verdict is reported only afterwards, so that a test which has passed has left nothing behind. */
    private void remove(Optional<ReplicaResult> verdict, int attempt) {
        loop.when(new Irreversible(log).removeTestCopies(host, self), (done, failure) -> {
            if (failure == null) {
                mayHaveCopy = false;
                isBusy = false;
                verdict.ifPresent(this::report);
                return;
            }
            String text = "a test copy of a replica could not be removed: " + ReplicaFailures.text(failure);
            if (attempt == REMOVALS_TOLERATED) {
                log.tell(Reason.of(Severity.WARNING, EventKind.NODE, self, text));
            }
            if (attempt >= REMOVALS_TOLERATED) {
                wanted.ifPresent(order -> report(failed(order, text)));
            }
            loop.after(REMOVAL.after(attempt), () -> remove(verdict, attempt + 1));
        });
    }

    private void report(ReplicaResult verdict) {
        result = Optional.of(verdict);
        changed.accept(verdict.order().vm());
    }

    private static ReplicaResult failed(ReplicaOrder order, String why) {
        return new ReplicaResult(order, ReplicaResult.Outcome.FAILED, why);
    }
}
