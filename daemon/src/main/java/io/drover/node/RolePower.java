package io.drover.node;

import io.drover.hypervisor.HypervisorException;
import io.drover.model.windows.PowerAnswer;
import io.drover.model.windows.PowerAnswer.Course;
import io.drover.model.windows.PowerOrder;
import io.drover.model.windows.RoleState;
import io.drover.model.windows.WindowsCluster;
import io.drover.model.windows.WindowsNodeState;
import io.drover.node.port.Failures;
import io.drover.node.port.Loop;
import io.drover.node.port.Management;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Stops the roles that the coordinator names, and brings them online again. It remembers nothing across a restart, because
 * the coordinator repeats its orders. It goes by {@link WindowsNode}'s polls. Runs on the node's loop.
 */
final class RolePower {

    /** The coordinator repeats an order every second. One that it has not repeated may have been withdrawn. */
    private static final Duration ORDER_LASTS = Duration.ofSeconds(5);

    private static final Duration REPEAT_AFTER = Duration.ofSeconds(10);

    /** How long a stop is tried. A guest that has just booted does not listen yet, and a call may fail and still work. */
    private static final Duration REFUSED_AFTER = Duration.ofSeconds(30);

    /** How long an answer outlasts its order. A new coordinator gives no orders at first, and then the same again. */
    private static final Duration ANSWER_LASTS = Duration.ofMinutes(1);

    private final Loop loop;
    private final Management host;
    private final Map<PowerOrder, Attempt> attempts = new LinkedHashMap<>();
    private List<PowerOrder> wanted = List.of();
    private Instant wantedAt = Instant.MIN;

    private static final class Attempt {
        private final Instant begunAt;
        private PowerAnswer answer;
        private Instant orderedAt;
        private Instant calledAt = Instant.MIN;
        private boolean isCalling;

        /** Whether a call has gone without an answer, so that it may yet take effect. */
        private boolean isInDoubt;

        Attempt(PowerOrder order, Instant now) {
            this.begunAt = now;
            this.orderedAt = now;
            this.answer = new PowerAnswer(order, Course.OPEN, "");
        }
    }

    RolePower(Loop loop, Management host) {
        this.loop = loop;
        this.host = host;
    }

    /** Notes the coordinator's standing orders. */
    void ordersAre(List<PowerOrder> orders) {
        wanted = orders;
        wantedAt = loop.instant();
    }

    boolean hasOrders() {
        return !wanted.isEmpty();
    }

    List<PowerAnswer> answers() {
        return attempts.values().stream().map(attempt -> attempt.answer).toList();
    }

    /** Acts on what a poll has just found. */
    void clusterIs(WindowsCluster cluster) {
        Instant now = loop.instant();
        if (cluster.trouble().isEmpty() && isWithin(wantedAt, ORDER_LASTS)) {
            for (PowerOrder order : wanted) {
                Attempt attempt = attempts.computeIfAbsent(order, _ -> new Attempt(order, now));
                attempt.orderedAt = now;
                if (!attempt.isCalling && !isWithin(attempt.calledAt, REPEAT_AFTER)) {
                    advance(attempt, cluster);
                }
            }
        }
        attempts.entrySet()
                .removeIf(
                        each -> !wanted.contains(each.getKey()) && !isWithin(each.getValue().orderedAt, ANSWER_LASTS));
    }

    private void advance(Attempt attempt, WindowsCluster cluster) {
        PowerOrder order = attempt.answer.order();
        Optional<RoleState> state = cluster.roles().stream()
                .filter(role -> role.group().equals(order.group()))
                .map(WindowsCluster.Role::state)
                .findFirst();
        if (order.change() == PowerOrder.Change.START) {
            // Windows may have given the role to another node while it was off.
            if (cluster.ownState() == WindowsNodeState.UP
                    && state.map(RoleState::isAtRest).orElse(true)) {
                call(attempt);
            }
        } else if (attempt.answer.course() == Course.OPEN
                && state.filter(RoleState::isMovable).isPresent()) {
            if (attempt.answer.error().isEmpty() || attempt.isInDoubt || isWithin(attempt.begunAt, REFUSED_AFTER)) {
                call(attempt);
            } else {
                attempt.answer = new PowerAnswer(order, Course.REFUSED, attempt.answer.error());
            }
        }
    }

    private void call(Attempt attempt) {
        PowerOrder order = attempt.answer.order();
        attempt.isCalling = true;
        loop.when(host.changeRolePower(order), (course, failure) -> {
            attempt.isCalling = false;
            attempt.calledAt = loop.instant();
            if (failure == null) {
                attempt.answer = new PowerAnswer(order, course, "");
            } else {
                Throwable cause = Failures.cause(failure);
                attempt.isInDoubt |= !(cause instanceof HypervisorException known
                        && known.kind() == HypervisorException.Kind.REFUSED);
                attempt.answer = new PowerAnswer(order, Course.OPEN, String.valueOf(cause.getMessage()));
            }
        });
    }

    private boolean isWithin(Instant since, Duration time) {
        return loop.instant().isBefore(since.plus(time));
    }
}
