package io.drover.engine.coordinator.view;

import io.drover.model.update.RollingUpdate;
import io.drover.model.windows.ReadingOrder;

/** Says how the nodes of Windows failover clusters are to read their signals. Pure. */
public final class ReadingOrders {
    private ReadingOrders() {}

    public static ReadingOrder of(ClusterView view, String inquiry) {
        return new ReadingOrder(
                occasion(view), view.settings().health().ignoredSignals(), inquiry, WindowsClusters.withoutAgent(view));
    }

    /**
     * Returns the name of the point that a rolling update has reached, or an empty text outside a turn. The name
     * changes when a turn begins, when a command or a reboot has been permitted, and when the host has been resumed. It
     * follows from the records alone, so a new coordinator accepts the same readings.
     */
    static String occasion(ClusterView view) {
        RollingUpdateState state = new RollingUpdateState(view);
        RollingUpdate run = state.run();
        if (run.pending().isEmpty() || !state.isLed() || state.plannedStart().isPresent()) {
            return "";
        }
        boolean isPaused = view.node(run.current())
                .flatMap(host -> host.record().windowsPause())
                .isPresent();
        String point = switch (run.stage()) {
            case WAITING, DRAINING -> "before";
            case WORKING -> run.incarnation() == 0 ? "command" : "reboot " + run.incarnation();
            case RETURNING -> isPaused ? "returned" : "resumed";
        };
        return run.current() + " " + point;
    }
}
