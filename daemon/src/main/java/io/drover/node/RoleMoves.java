package io.drover.node;

import io.drover.model.windows.RoleAnswer;
import io.drover.model.windows.RoleAnswer.Course;
import io.drover.model.windows.RoleOrder;
import io.drover.model.windows.RoleState;
import io.drover.model.windows.WindowsCluster;
import io.drover.model.windows.WindowsNodeState;
import io.drover.model.windows.WindowsOrder;
import io.drover.node.port.Loop;
import io.drover.node.port.Management;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Asks the Windows failover cluster for the live migrations that the coordinator orders, and finds out why a role has
 * stayed. It goes by {@link WindowsNode}'s polls, which none of its calls delays. A call's fault is only
 * the reason to give if those show no migration. Runs on the node's loop.
 */
final class RoleMoves {
    /** The coordinator repeats an order every second. One that it has not repeated may name a host that is failing now. */
    private static final Duration ORDER_LASTS = Duration.ofSeconds(5);

    /** Until Windows has begun a migration, Hyper-V still has the error of the one before. */
    private static final Duration TO_BEGIN = Duration.ofSeconds(8);

    /** How long the polls look for a migration after a fault that names its reason. A role is listed for one more poll. */
    private static final Duration AFTER_A_REFUSAL = Duration.ofSeconds(5);

    /** The same after any other fault. WinRM may drop the code of a refusal, so that it looks like an accepted move. */
    private static final Duration AFTER_A_FAULT = Duration.ofSeconds(30);

    /** A role that neither moves nor has an error may be waiting for a migration slot. */
    private static final Duration QUEUED_MAX = Duration.ofMinutes(1);

    private final Loop loop;
    private final Management host;
    private final Map<RoleOrder, Attempt> ordered = new LinkedHashMap<>();
    private final Map<String, Attempt> drained = new TreeMap<>();
    private List<RoleOrder> wanted = List.of();
    private Instant wantedAt = Instant.MIN;
    private Optional<WindowsOrder> drain = Optional.empty();
    private boolean isCalling;

    private static final class Attempt {
        private RoleAnswer answer;

        /** When the call ended, or the role was last seen moving. */
        private Instant movedAt;

        private boolean hasBegun;
        private CallAnswer call = CallAnswer.of(null);

        Attempt(String group, Optional<RoleOrder> order, Instant now) {
            this.answer = new RoleAnswer(group, order, Course.OPEN, "");
            this.movedAt = now;
        }

        boolean isOpen() {
            return answer.course() == Course.OPEN;
        }

        void end(Course course, String error) {
            answer = new RoleAnswer(answer.group(), answer.order(), course, error);
        }
    }

    RoleMoves(Loop loop, Management host) {
        this.loop = loop;
        this.host = host;
    }

    /** Notes the coordinator's standing orders. */
    void ordersAre(List<RoleOrder> orders) {
        wanted = orders;
        wantedAt = loop.instant();
    }

    boolean hasOrders() {
        return !wanted.isEmpty();
    }

    List<RoleAnswer> answers() {
        return Stream.concat(ordered.values().stream(), drained.values().stream())
                .map(attempt -> attempt.answer)
                .toList();
    }

    /**
     * Acts on what a poll has just found.
     *
     * @param obeyed the last order for the node that was carried out before that poll
     */
    void clusterIs(WindowsCluster cluster, Optional<WindowsOrder> obeyed) {
        if (!cluster.trouble().isEmpty()) {
            return;
        }
        // A new coordinator gives no orders at first, and then the same again.
        ordered.entrySet()
                .removeIf(each -> !wanted.contains(each.getKey()) && !isWithin(each.getValue().movedAt, QUEUED_MAX));
        wanted.stream().filter(order -> !ordered.containsKey(order)).forEach(order -> begin(order, cluster));
        ordered.values().stream().filter(Attempt::isOpen).forEach(attempt -> follow(attempt, cluster));
        followDrain(cluster, obeyed);
    }

    private void begin(RoleOrder order, WindowsCluster cluster) {
        RoleState state = stateOf(order.group(), cluster);
        Attempt attempt = new Attempt(order.group(), Optional.of(order), loop.instant());
        if (state == RoleState.PENDING) {
            // An earlier agent has passed the order on, or Windows moves the role by itself.
            ordered.put(order, attempt);
        } else if (state.isMovable()
                && cluster.stateOf(order.node()) == WindowsNodeState.UP
                && isWithin(wantedAt, ORDER_LASTS)
                && !isCalling) {
            ordered.put(order, attempt);
            isCalling = true;
            loop.when(host.migrateRole(order.group(), order.node()), (done, failure) -> {
                isCalling = false;
                attempt.movedAt = loop.instant();
                attempt.call = CallAnswer.of(failure);
            });
        }
    }

    private void follow(Attempt attempt, WindowsCluster cluster) {
        RoleState state = stateOf(attempt.answer.group(), cluster);
        if (state == RoleState.PENDING) {
            attempt.hasBegun = true;
            attempt.movedAt = loop.instant();
            attempt.call = CallAnswer.of(null);
        } else if (state != RoleState.UNKNOWN && attempt.call.kind() == CallAnswer.Kind.REFUSAL) {
            if (!isWithin(attempt.movedAt, AFTER_A_REFUSAL)) {
                attempt.end(Course.REFUSED, attempt.call.fault());
            }
        } else if (state != RoleState.UNKNOWN && (attempt.hasBegun || !isWithin(attempt.movedAt, TO_BEGIN))) {
            Duration patience = attempt.call.kind() == CallAnswer.Kind.FAULT ? AFTER_A_FAULT : QUEUED_MAX;
            readError(attempt, attempt.hasBegun || !isWithin(attempt.movedAt, patience));
        }
    }

    /** Windows reports a drain as failed while other roles are still leaving. */
    private void followDrain(WindowsCluster cluster, Optional<WindowsOrder> obeyed) {
        if (!obeyed.equals(drain) || cluster.ownState() != WindowsNodeState.DRAIN_FAILED) {
            drained.clear();
        }
        drain = obeyed;
        if (obeyed.isPresent() && cluster.ownState() == WindowsNodeState.DRAIN_FAILED) {
            List<String> staying = cluster.roles().stream()
                    .filter(role -> role.state().isMovable())
                    .map(WindowsCluster.Role::group)
                    .toList();
            drained.keySet().retainAll(staying);
            staying.forEach(group -> drained.putIfAbsent(group, new Attempt(group, Optional.empty(), loop.instant())));
            readDrainErrors();
        }
    }

    private void readDrainErrors() {
        drained.values().stream().filter(Attempt::isOpen).findFirst().ifPresent(attempt -> readError(attempt, true));
    }

    /** Ends an attempt if Hyper-V has an error for it, or if it is over even without one. */
    private void readError(Attempt attempt, boolean isOver) {
        if (isCalling) {
            return;
        }
        isCalling = true;
        loop.when(host.roleMigrationError(attempt.answer.group()), (found, failure) -> {
            isCalling = false;
            Optional<String> error = failure == null ? found : Optional.empty();
            if (isOver || error.isPresent()) {
                attempt.end(
                        Course.STAYED,
                        Stream.of(error.orElse(""), attempt.call.fault())
                                .filter(text -> !text.isEmpty())
                                .collect(Collectors.joining("; ")));
            }
            readDrainErrors();
        });
    }

    private static RoleState stateOf(String group, WindowsCluster cluster) {
        return cluster.roles().stream()
                .filter(role -> role.group().equals(group))
                .map(WindowsCluster.Role::state)
                .findFirst()
                .orElse(RoleState.UNKNOWN);
    }

    private boolean isWithin(Instant since, Duration time) {
        return loop.instant().isBefore(since.plus(time));
    }
}
