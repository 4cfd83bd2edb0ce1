package io.drover.node;

import io.drover.model.NodeId;
import io.drover.model.event.EventKind;
import io.drover.model.event.Reason;
import io.drover.model.event.Severity;
import io.drover.model.windows.WindowsCluster;
import io.drover.model.windows.WindowsMembership;
import io.drover.model.windows.WindowsNodeState;
import io.drover.model.windows.WindowsOrder;
import io.drover.node.port.Disk;
import io.drover.node.port.Log;
import io.drover.node.port.Loop;
import io.drover.node.port.Management;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Asks the Windows failover cluster for the pauses and resumes that the coordinator orders. {@link WindowsNode}'s polls
 * decide whether an order was carried out, whatever its call has answered. Runs on the node's loop.
 */
final class NodePauses {
    private static final Duration REPEAT_AFTER = Duration.ofSeconds(15);

    /** How long the polls look for an effect after a fault that names its reason. */
    private static final Duration AFTER_A_REFUSAL = Duration.ofSeconds(3);

    /** The same if no fault has arrived. The call is repeated meanwhile. */
    private static final Duration WITHOUT_A_FAULT = Duration.ofMinutes(1);

    private final NodeId self;
    private final Loop loop;
    private final Management host;
    private final Log log;
    private final OpenCalls calls;
    private Optional<WindowsOrder> wanted = Optional.empty();
    private Instant wantedAt = Instant.MIN;
    private Optional<Attempt> attempt = Optional.empty();
    private boolean isCalling;
    private Optional<WindowsOrder> obeyed = Optional.empty();
    private String refusal = "";

    /** The calls for one order. */
    private static final class Attempt {
        private final WindowsOrder order;
        private WindowsNodeState before;
        private Optional<CallAnswer> answer = Optional.empty();
        private Instant firstAnsweredAt = Instant.MAX;
        private Instant repeatAt = Instant.MAX;

        Attempt(WindowsOrder order, WindowsNodeState before) {
            this.order = order;
            this.before = before;
        }
    }

    NodePauses(NodeId self, Loop loop, Management host, Disk disk, Log log) {
        this.self = self;
        this.loop = loop;
        this.host = host;
        this.log = log;
        this.calls = new OpenCalls(loop, disk);
    }

    /** Notes the coordinator's standing order. */
    void orderIs(Optional<WindowsOrder> order) {
        wanted = order;
        wantedAt = loop.instant();
    }

    boolean hasOrder() {
        return wanted.isPresent();
    }

    /** Makes the call for the standing order, if one is due. */
    void callIfDue(WindowsCluster cluster) {
        wanted.filter(order -> !isCalling && isDue(order)).ifPresent(order -> {
            Attempt current = attempt.filter(last -> last.order.equals(order))
                    .orElseGet(() -> new Attempt(order, cluster.ownState()));
            attempt = Optional.of(current);
            isCalling = true;
            OpenCalls.Call call = calls.begin(order);
            loop.when(host.obey(order), (_, failure) -> answered(current, call, CallAnswer.of(failure)));
        });
    }

    /** Only an order that is given again is repeated. Without a coordinator, this may be the last node that runs roles. */
    private boolean isDue(WindowsOrder order) {
        return attempt.map(last -> !last.order.equals(order) || !wantedAt.isBefore(last.repeatAt))
                .orElse(!obeyed.equals(Optional.of(order)));
    }

    private void answered(Attempt current, OpenCalls.Call call, CallAnswer answer) {
        isCalling = false;
        if (answer.kind() != CallAnswer.Kind.NONE) {
            calls.answered(call);
        }
        if (current.answer.isEmpty()) {
            current.firstAnsweredAt = loop.instant();
        }
        current.answer = Optional.of(answer);
        current.repeatAt = loop.instant().plus(REPEAT_AFTER);
    }

    /** Judges the last order by a poll that began at the given time, and returns what is to be reported with that poll. */
    WindowsMembership clusterIs(WindowsCluster cluster, Instant polledFrom) {
        if (calls.stateIs(cluster.ownState(), wanted)) {
            // The late call has undone what was last carried out.
            wanted = Optional.empty();
            attempt = Optional.empty();
            obeyed = Optional.empty();
            refusal = "";
            tell(
                    Severity.WARNING,
                    "its Windows cluster has carried out an earlier call to "
                            + verb(calls.late().orElseThrow()) + " it only now");
        }
        attempt.filter(_ -> cluster.trouble().isEmpty()).ifPresent(current -> {
            if (cluster.ownState() == WindowsNodeState.DRAINING) {
                current.before = WindowsNodeState.DRAINING;
            }
            current.answer
                    .filter(_ -> !polledFrom.isBefore(current.firstAnsweredAt))
                    .ifPresent(answer -> judge(current, answer, cluster, polledFrom));
        });
        return new WindowsMembership(cluster, obeyed, refusal).withLate(calls.late());
    }

    private void judge(Attempt current, CallAnswer answer, WindowsCluster cluster, Instant polledFrom) {
        Duration patience = switch (answer.kind()) {
            case REFUSAL -> AFTER_A_REFUSAL;
            case FAULT -> OpenCalls.AFTER_AN_ANSWER;
            case SUCCESS, NONE -> WITHOUT_A_FAULT;
        };
        boolean isSuccess = answer.kind() == CallAnswer.Kind.SUCCESS;
        if (showsEffect(current, isSuccess, cluster)) {
            attempt = Optional.empty();
            conclude(current.order, "", cluster);
        } else if (!polledFrom.isBefore(current.firstAnsweredAt.plus(patience))) {
            String why = isSuccess
                    ? "the call succeeded, but the node is "
                            + cluster.ownState().text()
                    : answer.fault();
            conclude(current.order, why, cluster);
        }
    }

    /** A drain that fails again may do so between two polls, so only the answer tells it from the drain before. */
    private static boolean showsEffect(Attempt current, boolean isSuccess, WindowsCluster cluster) {
        WindowsNodeState state = cluster.ownState();
        if (!current.order.isDrain()) {
            return state == WindowsNodeState.UP;
        }
        return switch (state) {
            case DRAINING -> true;
            case DRAINED, DRAIN_FAILED -> cluster.isEmptied() || state != current.before || isSuccess;
            default -> state.isPaused() && cluster.isEmptied();
        };
    }

    private void conclude(WindowsOrder order, String why, WindowsCluster cluster) {
        if (obeyed.equals(Optional.of(order)) && why.equals(refusal)) {
            return;
        }
        obeyed = Optional.of(order);
        refusal = why;
        String what = "its Windows cluster was asked to " + verb(order) + " it";
        if (why.isEmpty()) {
            tell(Severity.INFO, what);
        } else {
            tell(Severity.WARNING, what + ", and refused: " + why + "; run: " + order.cmdlet(cluster.self()));
        }
    }

    private static String verb(WindowsOrder order) {
        return order.isDrain() ? "drain" : "resume";
    }

    private void tell(Severity severity, String text) {
        log.tell(Reason.of(severity, EventKind.DRAIN, self, text));
    }
}
