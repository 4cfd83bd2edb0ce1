package io.drover.engine.coordinator.failover;

import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.engine.coordinator.view.PowerReadings;
import io.drover.engine.coordinator.view.SignsOfLife;
import io.drover.model.event.EventKind;
import io.drover.model.event.Reason;
import io.drover.model.event.Severity;
import io.drover.model.node.FencingState;
import io.drover.model.node.NodeMode;
import io.drover.model.node.NodeRecord;
import io.drover.model.node.PowerCycle;
import io.drover.model.node.PowerCycle.Stage;
import io.drover.model.node.PowerState;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Powers a host on again after the cluster has powered it off for being silent.
 *
 * <p>The decision is stored as a {@link PowerCycle} before the power-off is sent, so that the next coordinator can finish
 * it. It counts only if the device has reported power, so a host that was found off stays off. It is removed once
 * the host has power again, so each power-off is undone once.
 */
public final class PowerCycles {
    /** A host that still has power after this long has not been powered off, and a later power-off is somebody else's. */
    private static final Duration OFF_WITHIN = Duration.ofMinutes(1);

    /** Lets the failover go first, and repeated power-off commands run out. */
    private static final Duration STAYS_OFF = Duration.ofSeconds(30);

    /** After this long, somebody may be working on the host. */
    private static final Duration GIVE_UP = Duration.ofMinutes(15);

    private PowerCycles() {}

    /** Stores the next stage of each node's power cycle. */
    public static void advance(Round round) {
        ClusterView view = round.view();
        for (NodeView node : view.nodes().values()) {
            if (isUnrecorded(node, view)) {
                boolean wasOn = saysSinceSilence(PowerState.ON, node, view)
                        || node.record()
                                .powerCycle()
                                .filter(cycle -> cycle.stage() == Stage.WAS_ON)
                                .isPresent();
                // An answer that arrives after the power-off may never be stored: the host may take the quorum with it.
                if (wasOn || !PowerReadings.isAwaited(node, view)) {
                    store(round, node, view.now(), wasOn ? Stage.WAS_ON : Stage.DECIDED);
                }
            } else {
                node.record().powerCycle().ifPresent(cycle -> advance(round, node, cycle));
            }
        }
    }

    private static void advance(Round round, NodeView node, PowerCycle cycle) {
        ClusterView view = round.view();
        NodeRecord record = round.node(node.id()).orElseThrow();
        if (isTurnedOffByPerson(node, view) || hasPower(node, cycle, view)) {
            round.put(record.withPowerCycle(Optional.empty()));
        } else if (cycle.stage() == Stage.DECIDED) {
            if (hasLasted(OFF_WITHIN, cycle, view) || PowerReadings.says(PowerState.OFF, node, view)) {
                round.put(record.withPowerCycle(Optional.empty()));
            } else if (saysSinceSilence(PowerState.ON, node, view)) {
                store(round, node, cycle.since(), Stage.WAS_ON);
            }
        } else if (hasLasted(GIVE_UP, cycle, view)) {
            round.put(
                    record.withPowerCycle(Optional.empty()),
                    Reason.of(
                            Severity.WARNING,
                            EventKind.NODE,
                            node.id(),
                            "could not be powered on again within " + GIVE_UP.toMinutes()
                                    + " minutes; power it on manually"));
        } else if (!cycle.isOff() && isFencedAndOff(node, view)) {
            store(round, node, view.now(), Stage.OFF);
        }
    }

    private static void store(Round round, NodeView node, Instant since, Stage stage) {
        round.put(round.node(node.id()).orElseThrow().withPowerCycle(Optional.of(new PowerCycle(since, stage))));
    }

    /** A report from before the host fell silent does not count: somebody may have turned it off since. */
    private static boolean saysSinceSilence(PowerState state, NodeView node, ClusterView view) {
        // A new coordinator asks at the very instant from which it counts the silence.
        Instant beforeSilence = SignsOfLife.lastOrKnown(node, view).minusNanos(1);
        return PowerReadings.saysAfter(state, beforeSilence, node, view);
    }

    /** Returns whether a power-off is due that has to be stored first. One that is repeated for long is stored again. */
    public static boolean isUnrecorded(NodeView node, ClusterView view) {
        return FencingDuties.groundsToSwitchOff(node, view).isPresent()
                && !isTurnedOffByPerson(node, view)
                && node.record()
                        .powerCycle()
                        .filter(cycle -> !cycle.isOff() && !hasLasted(OFF_WITHIN.dividedBy(2), cycle, view))
                        .isEmpty();
    }

    /** Returns whether the node's device is to power it on now. */
    static boolean isPowerOnDue(NodeView node, ClusterView view) {
        return node.record()
                        .powerCycle()
                        .filter(cycle ->
                                cycle.isOff() && hasLasted(STAYS_OFF, cycle, view) && !hasLasted(GIVE_UP, cycle, view))
                        .isPresent()
                && isFencedAndOff(node, view)
                && !isTurnedOffByPerson(node, view)
                && view.settings().failover().isEnabled(view.now())
                && view.clusterStop().isEmpty()
                // Hosts that a forced quorum has left out could revive the old cluster.
                && view.settings().forcedQuorum().isEmpty();
    }

    private static boolean isFencedAndOff(NodeView node, ClusterView view) {
        return node.record().fencing() == FencingState.FENCED && PowerReadings.says(PowerState.OFF, node, view);
    }

    /** Power does not end a cycle while the device may still carry out a power-off, which may have been sent twice. */
    private static boolean hasPower(NodeView node, PowerCycle cycle, ClusterView view) {
        Instant from = cycle.since().plus(cycle.isOff() ? EvidenceCollector.OFF_TIMEOUT : OFF_WITHIN);
        return PowerReadings.saysAfter(PowerState.ON, from, node, view)
                || (cycle.isOff()
                        ? node.record().fencing() != FencingState.FENCED
                                && view.now().isAfter(from)
                        : SignsOfLife.last(node, view).filter(from::isBefore).isPresent());
    }

    private static boolean isTurnedOffByPerson(NodeView node, ClusterView view) {
        NodeRecord record = node.record();
        boolean isShuttingDown = record.mode() == NodeMode.LEAVING
                || node.report().filter(report -> report.health().isLeaving()).isPresent();
        return record.isConfirmedOff()
                || record.fencing() == FencingState.LEFT
                || FencingDuties.isRequested(record, view)
                || (isShuttingDown && !record.isPausedByUpdate());
    }

    private static boolean hasLasted(Duration length, PowerCycle cycle, ClusterView view) {
        return !view.now().isBefore(cycle.since().plus(length));
    }
}
