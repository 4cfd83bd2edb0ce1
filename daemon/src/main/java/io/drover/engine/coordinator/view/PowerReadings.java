package io.drover.engine.coordinator.view;

import io.drover.model.TimeOrder;
import io.drover.model.node.PowerState;
import java.time.Duration;
import java.time.Instant;
import java.util.stream.Stream;

/** Decides whether a fencing device's last report still describes its host. */
public final class PowerReadings {
    /** Long enough for a slow device to answer, and too short to boot a server and start a VM on it by hand. */
    private static final Duration MAX_AGE = Duration.ofSeconds(30);

    private PowerReadings() {}

    /** Returns whether the device was asked recently, after the node's last join and sign of life, and gave this state. */
    public static boolean says(PowerState state, NodeView node, ClusterView view) {
        // A new coordinator asks at the very instant at which it learns of the join.
        Instant joined = SignsOfLife.knownSince(node, view).minusNanos(1);
        return saysAfter(
                state, TimeOrder.later(joined, SignsOfLife.last(node, view).orElse(joined)), node, view);
    }

    /** Returns whether the device was asked recently, after the given time, and gave this state. */
    public static boolean saysAfter(PowerState state, Instant after, NodeView node, ClusterView view) {
        FencingEvidence.Power power = view.findings().powers().get(node.id());
        return power != null
                && power.state() == state
                && power.at().isAfter(after)
                && power.at().plus(MAX_AGE).isAfter(view.now());
    }

    /** Returns whether the device has reported power during this silence. A few failed queries do not undo that. */
    public static boolean hadPowerRecently(NodeView node, ClusterView view) {
        Instant at = view.findings().poweredAt().get(node.id());
        return at != null
                && !at.isBefore(SignsOfLife.lastOrKnown(node, view))
                && at.plus(view.settings().lease().signOfLifeLasts()).isAfter(view.now());
    }

    /** Returns whether the node has a device that has neither given a current answer nor run out of time for one. */
    public static boolean isAwaited(NodeView node, ClusterView view) {
        Instant askedAt = view.findings().powerAskedAt().getOrDefault(node.id(), view.now());
        return view.findings().fenceable().contains(node.id())
                && askedAt.plus(view.settings().lease().probeTime()).isAfter(view.now())
                && Stream.of(PowerState.values()).noneMatch(state -> says(state, node, view));
    }

    /** Returns whether an administrator or a current report of the device says that the host is off. */
    public static boolean isOffNow(NodeView node, ClusterView view) {
        return node.record().isConfirmedOff() || says(PowerState.OFF, node, view);
    }
}
