package io.drover.node.update;

import io.drover.engine.coordinator.requests.Request;
import io.drover.engine.coordinator.requests.RollingUpdateOrders;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.RollingUpdateState;
import io.drover.engine.update.ClusterSnapshot;
import io.drover.engine.update.RollingUpdateStep;
import io.drover.engine.update.StepResult;
import io.drover.model.event.EventKind;
import io.drover.model.event.Reason;
import io.drover.model.event.Severity;
import io.drover.model.settings.ClusterSettings;
import io.drover.model.update.MaintenanceWindow;
import io.drover.model.update.RollingUpdateLead;
import io.drover.node.port.Log;
import io.drover.node.port.Loop;
import io.drover.node.seat.CoordinatorSeat;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * Begins the run of each maintenance window, and leads all runs, while this node coordinates. It keeps
 * nothing that the next coordinator needs. Runs on the node's loop.
 */
public final class RollingUpdateLeader {
    private static final Duration WHILE_OPEN = Duration.ofSeconds(1);
    private static final Duration WHILE_IDLE = Duration.ofSeconds(20);

    private final Loop loop;
    private final CoordinatorSeat seat;
    private final Ports ports;
    private final Log log;
    private ClusterSettings settings = ClusterSettings.UNSTORED;
    private boolean isLeading;
    private int lastPoll;
    private String lastRefusal = "";

    /** What a leader needs besides its seat. The stages may complete on any thread, and fail. */
    public interface Ports {
        /** Calls {@code UpdateSnapshots.of}, which needs the words of the commands. */
        ClusterSnapshot snapshot(ClusterView view);

        /** Calls {@link HostTasks#ask} on a host. */
        CompletionStage<StepResult.CommandState> task(long run, RollingUpdateStep.Execute step);
    }

    public RollingUpdateLeader(Loop loop, CoordinatorSeat seat, Ports ports, Log log) {
        this.loop = loop;
        this.seat = seat;
        this.ports = ports;
        this.log = log;
    }

    public void settingsAre(ClusterSettings next) {
        settings = next;
        if (!isLeading) {
            pollIn(Duration.ZERO);
        }
    }

    /** Replaces the look that is planned. A cluster that has neither a run nor a window needs none. */
    private void pollIn(Duration delay) {
        int poll = ++lastPoll;
        if (settings.openOrder().isPresent()
                || hasLiveTerminal()
                || !settings.maintenance().window().equals(MaintenanceWindow.NONE)) {
            loop.after(delay, () -> {
                if (poll == lastPoll) {
                    poll();
                }
            });
        }
    }

    private void poll() {
        Optional<ClusterView> seen = seat.view();
        Optional<Mandate> open = seen.flatMap(Mandate::of);
        if (open.isPresent()) {
            isLeading = true;
            new OrchestratedRun(loop, seat, ports, seen.get().epoch(), open.get(), this::stopped)
                    .takeUp(new RollingUpdateState(seen.get()).run());
            return;
        }
        seen.flatMap(RollingUpdateOrders::ofWindow).ifPresent(this::begin);
        boolean isNear = settings.openOrder()
                .filter(order -> order.at().isBefore(seat.recordTime().plus(WHILE_IDLE)))
                .isPresent();
        pollIn(isNear || hasLiveTerminal() ? WHILE_OPEN : WHILE_IDLE);
    }

    /** A terminal that returns from its silence changes the settings by its sign of life. */
    private boolean hasLiveTerminal() {
        RollingUpdateLead lead = settings.rollingUpdateLead();
        return lead.terminal().isPresent() && !lead.isSilent(Instant.MIN, seat.recordTime());
    }

    private void stopped() {
        isLeading = false;
        pollIn(WHILE_OPEN);
    }

    /** It is tried for as long as the window is open, and each reason is told once. */
    private void begin(Request.StartRollingUpdate request) {
        loop.when(seat.submit(request), (accepted, failure) -> {
            if (failure != null
                    && OrchestratedRun.failed(failure) instanceof StepResult.Refused refused
                    && !lastRefusal.equals(request.until() + refused.why())) {
                lastRefusal = request.until() + refused.why();
                log.tell(Reason.of(
                        Severity.WARNING,
                        EventKind.MAINTENANCE,
                        Reason.CLUSTER,
                        "maintenance: the window is open, but " + refused.why()));
            }
        });
    }
}
