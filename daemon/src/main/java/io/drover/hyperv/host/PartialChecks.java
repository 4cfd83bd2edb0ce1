package io.drover.hyperv.host;

import io.drover.hyperv.wsman.CimException;
import io.drover.hypervisor.HypervisorException;
import io.drover.model.node.HealthLevel;
import io.drover.model.node.HostFinding;
import java.util.List;
import java.util.function.Supplier;

/** Keeps one failed part of an inspection from hiding the findings of the others. */
final class PartialChecks {
    private PartialChecks() {}

    /** Returns a check's findings, or a warning if it fails. */
    static List<HostFinding> orWarning(Supplier<List<HostFinding>> check) {
        try {
            return check.get();
        } catch (HypervisorException | CimException e) {
            return List.of(new HostFinding(HealthLevel.WARNING, String.valueOf(e.getMessage()), true));
        }
    }
}
