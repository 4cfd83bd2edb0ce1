package io.drover.node.maintenance;

import io.drover.engine.coordinator.requests.MaintenanceOrders;
import io.drover.engine.coordinator.requests.Request;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.MaintenanceState;
import io.drover.engine.maintenance.ClusterSnapshot;
import io.drover.engine.maintenance.MaintenanceStep;
import io.drover.engine.maintenance.StepResult;
import io.drover.model.event.EventKind;
import io.drover.model.event.Reason;
import io.drover.model.event.Severity;
import io.drover.model.maintenance.MaintenanceOrder;
import io.drover.model.maintenance.MaintenanceWindow;
import io.drover.model.settings.ClusterSettings;
import io.drover.node.port.Log;
import io.drover.node.port.Loop;
import io.drover.node.seat.CoordinatorSeat;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * Begins the run of each maintenance window, and leads the cluster's runs, while this node coordinates. It keeps
 * nothing that the next coordinator needs. Runs on the node's loop.
 */
public final class MaintenanceLeader {
    private static final Duration WHILE_OPEN = Duration.ofSeconds(1);
    private static final Duration WHILE_IDLE = Duration.ofSeconds(20);

    private final Loop loop;
    private final CoordinatorSeat seat;
    private final Ports ports;
    private final Log log;
    private ClusterSettings settings = ClusterSettings.UNSTORED;
    private boolean isLeading;
    private int lastLook;
    private String lastRefusal = "";

    /** What a leader needs besides its seat. The stages may complete on any thread, and fail. */
    public interface Ports {
        CompletionStage<ClusterSnapshot> snapshot(ClusterView view);

        /** Calls {@link HostTasks#ask} on a host. */
        CompletionStage<StepResult.CommandState> task(long run, MaintenanceStep.Execute step);
    }

    public MaintenanceLeader(Loop loop, CoordinatorSeat seat, Ports ports, Log log) {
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
        int poll = ++lastLook;
        if (settings.openOrder().isPresent() || !settings.maintenance().window().equals(MaintenanceWindow.NONE)) {
            loop.after(delay, () -> {
                if (poll == lastLook) {
                    poll();
                }
            });
        }
    }

    private void poll() {
        Optional<ClusterView> seen = seat.view();
        Optional<MaintenanceOrder> open = seen.flatMap(view -> view.settings().openOrder());
        if (open.isPresent() && !open.get().at().isAfter(seen.get().now())) {
            isLeading = true;
            new OrchestratedRun(loop, seat, ports, seen.get().epoch(), open.get(), this::stopped)
                    .takeUp(new MaintenanceState(seen.get()).run());
            return;
        }
        seen.flatMap(MaintenanceOrders::ofWindow).ifPresent(this::begin);
        boolean isNear = settings.openOrder()
                .filter(order -> order.at().isBefore(loop.instant().plus(WHILE_IDLE)))
                .isPresent();
        pollIn(isNear ? WHILE_OPEN : WHILE_IDLE);
    }

    private void stopped() {
        isLeading = false;
        pollIn(WHILE_OPEN);
    }

    /** It is tried for as long as the window is open, and each reason is told once. */
    private void begin(Request.StartMaintenance request) {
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
