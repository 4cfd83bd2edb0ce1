package io.drover.node;

import io.drover.model.NodeId;
import io.drover.model.event.EventKind;
import io.drover.model.event.Reason;
import io.drover.model.event.Severity;
import io.drover.model.windows.RoleOrder;
import io.drover.model.windows.RoleState;
import io.drover.model.windows.WindowsCluster;
import io.drover.model.windows.WindowsMembership;
import io.drover.model.windows.WindowsOrder;
import io.drover.node.port.Failures;
import io.drover.node.port.Log;
import io.drover.node.port.Loop;
import io.drover.node.port.Management;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Follows the Windows failover cluster that this host is in, and passes the coordinator's orders on to it. One call is
 * made at a time, so what is reported with an order was read after it. Runs on the node's loop.
 */
final class WindowsNode {
    private static final Duration AS_MEMBER = Duration.ofSeconds(2);

    /** A poll takes five requests. This pause applies once neither the cluster nor this host has changed for a minute. */
    private static final Duration WHILE_IDLE = Duration.ofSeconds(6);

    private static final Duration IDLE_AFTER = Duration.ofMinutes(1);
    private static final Duration AS_OUTSIDER = Duration.ofSeconds(15);
    private static final Duration REPEAT_AFTER = Duration.ofSeconds(15);

    private final NodeId self;
    private final Loop loop;
    private final Management host;
    private final Log log;
    private final Runnable onChange;
    private final SignalReader signals;
    private final RoleMoves moves;
    private Optional<WindowsMembership> membership = Optional.empty();
    private Optional<WindowsOrder> wanted = Optional.empty();
    private Optional<WindowsOrder> obeyed = Optional.empty();
    private String refusal = "";
    private boolean isRepeatDue;
    private Instant changedAt = Instant.MIN;
    private Instant polledAt = Instant.MIN;
    private List<WindowsCluster.Role> lastRoles = List.of();

    WindowsNode(NodeId self, Loop loop, Management host, Log log, Runnable onChange, Runnable onSignal) {
        this.signals = new SignalReader(loop, host::readSignal, onSignal);
        this.moves = new RoleMoves(loop, host);
        this.onChange = onChange;
        this.self = self;
        this.loop = loop;
        this.host = host;
        this.log = log;
    }

    void start() {
        next();
    }

    /** Notes the coordinator's standing order. */
    void orderIs(Optional<WindowsOrder> order) {
        wanted = order;
    }

    /** Notes the roles that the coordinator wants migrated. */
    void roleOrdersAre(List<RoleOrder> orders) {
        moves.ordersAre(orders);
    }

    /** Notes that a guest has come or gone, which Windows may have done. */
    void guestsChanged() {
        changedAt = loop.instant();
    }

    /** Returns empty if the host is in no Windows cluster. */
    Optional<WindowsMembership> membership() {
        return membership.map(known -> known.withSignals(signals.reports()).withRoleAnswers(moves.answers()));
    }

    SignalReader signals() {
        return signals;
    }

    private boolean mayRest() {
        Instant now = loop.instant();
        return wanted.isEmpty()
                && !moves.hasOrders()
                && now.isAfter(changedAt.plus(IDLE_AFTER))
                && now.isBefore(polledAt.plus(WHILE_IDLE));
    }

    private void next() {
        signals.clusterIs(membership.map(WindowsMembership::cluster));
        if (mayRest()) {
            loop.pollAfter(AS_MEMBER, this::next);
            return;
        }
        if (wanted.isEmpty() || (wanted.equals(obeyed) && !isRepeatDue) || membership.isEmpty()) {
            poll();
            return;
        }
        WindowsOrder order = wanted.get();
        String cmdlet = order.cmdlet(membership.get().cluster().self());
        isRepeatDue = false;
        loop.when(host.obey(order), (done, failure) -> {
            String answer = failure == null ? "" : text(failure);
            if (!obeyed.equals(Optional.of(order)) || !answer.equals(refusal)) {
                log.tell(event(order, answer, cmdlet));
            }
            obeyed = Optional.of(order);
            refusal = answer;
            if (failure != null) {
                loop.after(REPEAT_AFTER, () -> allowRepeat(order));
            }
            poll();
        });
    }

    /** The coordinator has to give the order again. Without one, this may be the last node that can run roles. */
    private void allowRepeat(WindowsOrder order) {
        if (obeyed.equals(Optional.of(order)) && !refusal.isEmpty()) {
            isRepeatDue = true;
            wanted = Optional.empty();
        }
    }

    private Reason event(WindowsOrder order, String answer, String cmdlet) {
        String what = "its Windows cluster was asked to " + (order.failback().isEmpty() ? "drain" : "resume") + " it";
        return answer.isEmpty()
                ? Reason.of(Severity.INFO, EventKind.DRAIN, self, what)
                : Reason.of(
                        Severity.WARNING,
                        EventKind.DRAIN,
                        self,
                        what + ", and refused: " + answer + "; run: " + cmdlet);
    }

    private static String text(Throwable failure) {
        return String.valueOf(Failures.cause(failure).getMessage());
    }

    private void poll() {
        loop.when(host.windowsCluster(), (found, failure) -> {
            Optional<WindowsMembership> before = membership;
            if (failure == null) {
                membership = found.map(cluster -> new WindowsMembership(withLeaving(cluster), obeyed, refusal));
                found.ifPresent(cluster -> moves.clusterIs(cluster, obeyed));
                lastRoles = found.map(WindowsCluster::roles).orElse(List.of());
            } else {
                // The last answer must not pass for the present state.
                membership = membership.map(last -> new WindowsMembership(
                        WindowsCluster.unknown(last.cluster().self(), text(failure)), last.obeyed(), last.refusal()));
            }
            polledAt = loop.instant();
            if (!membership.equals(before)) {
                changedAt = polledAt;
                onChange.run();
            }
            loop.pollAfter(membership.isPresent() ? AS_MEMBER : AS_OUTSIDER, this::next);
        });
    }

    /** Lists a role that has left once more, as moving, so that the next poll does not take its guest for nobody's. */
    private WindowsCluster withLeaving(WindowsCluster now) {
        Map<String, WindowsCluster.Role> roles = new TreeMap<>();
        Stream<WindowsCluster.Role> leaving = lastRoles.stream()
                .map(role -> role.state().isMovable()
                        ? new WindowsCluster.Role(role.name(), role.group(), role.owner(), RoleState.PENDING)
                        : role);
        Stream.concat(leaving, now.roles().stream()).forEach(role -> roles.put(role.name(), role));
        return now.withRoles(List.copyOf(roles.values()));
    }
}
