package io.drover.node;

import io.drover.model.NodeId;
import io.drover.model.windows.PowerOrder;
import io.drover.model.windows.RoleOrder;
import io.drover.model.windows.RoleState;
import io.drover.model.windows.WindowsCluster;
import io.drover.model.windows.WindowsMembership;
import io.drover.model.windows.WindowsOrder;
import io.drover.node.port.Disk;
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
 * Follows the Windows failover cluster that this host is in, and passes the coordinator's orders on to it. No such call
 * delays a poll. Runs on the node's loop.
 */
final class WindowsNode {
    private static final Duration AS_MEMBER = Duration.ofSeconds(2);

    /** A poll takes four requests. This pause applies once neither the cluster nor this host has changed for a minute. */
    private static final Duration WHILE_IDLE = Duration.ofSeconds(6);

    private static final Duration IDLE_AFTER = Duration.ofMinutes(1);
    private static final Duration AS_OUTSIDER = Duration.ofSeconds(15);

    private final Loop loop;
    private final Management host;
    private final Runnable onChange;
    private final SignalReader signals;
    private final RoleMoves moves;
    private final NodePauses pauses;
    private final RolePower power;
    private Optional<WindowsMembership> membership = Optional.empty();
    private Instant changedAt = Instant.MIN;
    private Instant polledAt = Instant.MIN;
    private List<String> withoutAgent = List.of();
    private List<WindowsCluster.Role> lastRoles = List.of();

    WindowsNode(NodeId self, Loop loop, Management host, Disk disk, Log log, Runnable onChange, Runnable onSignal) {
        this.signals = new SignalReader(loop, host::readSignal, onSignal);
        this.moves = new RoleMoves(loop, host);
        this.power = new RolePower(loop, host);
        this.onChange = onChange;
        this.pauses = new NodePauses(self, loop, host, disk, log);
        this.loop = loop;
        this.host = host;
    }

    void start() {
        next();
    }

    /** Notes the coordinator's standing order. */
    void orderIs(Optional<WindowsOrder> order) {
        if (order.isPresent() && !pauses.hasOrder()) {
            // If Windows refuses the pause, the coordinator chooses the roles' targets.
            signals.ownersAreNeeded();
        }
        pauses.orderIs(order);
    }

    /** Notes the roles that the coordinator wants migrated. */
    void roleOrdersAre(List<RoleOrder> orders) {
        moves.ordersAre(orders);
    }

    /** Notes the nodes whose roles no agent of their own reports. */
    void nodesWithoutAgentAre(List<String> nodes) {
        withoutAgent = nodes;
    }

    /** Notes the roles that the coordinator wants stopped, or online again. */
    void powerOrdersAre(List<PowerOrder> orders) {
        power.ordersAre(orders);
    }

    /** Notes that a guest has come or gone, which Windows may have done. */
    void guestsChanged() {
        changedAt = loop.instant();
    }

    /** Returns empty if the host is in no Windows cluster. */
    Optional<WindowsMembership> membership() {
        return membership.map(known -> known.withSignals(signals.reports())
                .withRoleAnswers(moves.answers())
                .withPowerAnswers(power.answers()));
    }

    SignalReader signals() {
        return signals;
    }

    private boolean mayRest() {
        Instant now = loop.instant();
        return !pauses.hasOrder()
                && !moves.hasOrders()
                && !power.hasOrders()
                && now.isAfter(changedAt.plus(IDLE_AFTER))
                && now.isBefore(polledAt.plus(WHILE_IDLE));
    }

    private void next() {
        signals.clusterIs(membership.map(WindowsMembership::cluster));
        if (mayRest()) {
            loop.pollAfter(AS_MEMBER, this::next);
            return;
        }
        membership.map(WindowsMembership::cluster).ifPresent(pauses::callIfDue);
        poll();
    }

    private static String text(Throwable failure) {
        return String.valueOf(Failures.cause(failure).getMessage());
    }

    private void poll() {
        Instant from = loop.instant();
        loop.when(host.windowsCluster(), (found, failure) -> {
            Optional<WindowsMembership> before = membership;
            if (failure == null) {
                membership = found.map(cluster -> pauses.clusterIs(withLeaving(cluster.toReport(withoutAgent)), from));
                found.ifPresent(cluster -> moves.clusterIs(cluster, membership.flatMap(WindowsMembership::obeyed)));
                found.ifPresent(power::clusterIs);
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
