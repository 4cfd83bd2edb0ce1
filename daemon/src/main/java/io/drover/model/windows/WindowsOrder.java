package io.drover.model.windows;

import io.drover.model.OperationId;
import io.drover.model.settings.FailbackMode;
import java.util.Optional;

/**
 * Asks an agent to have its Windows failover cluster drain or resume its host. An order is repeated only while it has no effect.
 *
 * @param operation the drain or evacuation that it belongs to
 * @param failback for a resume, which roles return; empty for a drain
 */
public record WindowsOrder(OperationId operation, Optional<FailbackMode> failback) {
    public static WindowsOrder drain(OperationId operation) {
        return new WindowsOrder(operation, Optional.empty());
    }

    public boolean isDrain() {
        return failback.isEmpty();
    }

    /** Returns the cmdlet that does the same. */
    public String cmdlet(String host) {
        return failback.map(mode -> "Resume-ClusterNode -Name " + host + " -Failback "
                        + switch (mode) {
                            case IMMEDIATE -> "Immediate";
                            case POLICY -> "Policy";
                            case NONE -> "NoFailback";
                        })
                .orElse("Suspend-ClusterNode -Name " + host + " -Drain");
    }
}
