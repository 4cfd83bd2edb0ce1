package io.drover.health;

import io.drover.model.node.HostAspect;
import io.drover.model.node.HostFinding;
import java.util.List;

/** Asks the hypervisor about one aspect of its host. */
@FunctionalInterface
public interface HostAnswer {
    /**
     * Queries the hypervisor and blocks. Runs on a probe thread, which is interrupted on timeout.
     *
     * @return the problems found
     * @throws RuntimeException if there is no answer; its message is the probe's evidence
     */
    List<HostFinding> inspect(HostAspect aspect);
}
