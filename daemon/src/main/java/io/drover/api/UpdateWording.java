package io.drover.api;

import io.drover.engine.coordinator.status.UpdateSnapshots;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.update.ClusterSnapshot;
import io.drover.engine.windows.RoleFit;
import io.drover.model.problem.RoleObstacles;
import io.drover.platform.messages.RemedyText;

/** Words what a rolling update stores with a command in it, which deciding code never does. Pure. */
public final class UpdateWording {
    private UpdateWording() {}

    /** Returns what a rolling update needs for its next step. */
    public static ClusterSnapshot snapshot(ClusterView view) {
        return UpdateSnapshots.of(view, UpdateWording::futility);
    }

    /** Says why a role makes a drain futile. The command comes first, because an update stores only the beginning. */
    static String futility(RoleFit pinned) {
        return "role " + pinned.role().name() + " would stay; for --immovable to stop it, run: "
                + RemedyText.command(RoleObstacles.permitStop(pinned.role().vm()))
                + pinned.concern().map(concern -> " (" + concern.text() + ")").orElse("");
    }
}
