package io.drover.engine.placement;

import io.drover.model.NodeId;
import io.drover.model.problem.Obstacle;
import io.drover.model.problem.Obstacles;
import java.util.List;

/** A placement decision for a VM. */
public sealed interface Choice {
    /**
     * A host that can take the VM.
     *
     * @param why why this host was chosen
     */
    record Chosen(NodeId target, String why) implements Choice {}

    /**
     * No host can take the VM.
     *
     * @param refusals each host's obstacle, sorted by host name
     */
    record Nowhere(List<Obstacle> refusals) implements Choice {
        public Nowhere {
            refusals = List.copyOf(refusals);
        }

        /** Returns the refusals on one line. */
        public String text() {
            return Obstacles.byHost(refusals);
        }
    }
}
