package io.drover.hyperv.guests;

import io.drover.hyperv.calls.ErrorCodes.HostError;
import io.drover.hyperv.calls.HostCalls;
import io.drover.hyperv.wsman.CimInstance;
import io.drover.hyperv.wsman.CimReference;
import io.drover.hypervisor.HypervisorException;
import io.drover.model.VmId;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Repairs the checkpoints of a planned VM. Each has the switches and DVD images of its time, and Hyper-V refuses the
 * VM if one of those is missing. Blocks; thread-safe.
 */
record PlannedCheckpoints(HostCalls calls, Connections connections, DvdImages images) {
    private static final Logger LOG = LoggerFactory.getLogger(PlannedCheckpoints.class);

    /** Returns whether it has changed anything. A refused change is only logged, because the host may accept the VM anyway. */
    boolean repair(VmId vm, String guid, List<HostError> errors) {
        boolean isChanged = false;
        try {
            List<CimInstance> all = calls.checkpoints(guid);
            Map<String, CimReference> switches = all.isEmpty() ? Map.of() : connections.switchesHere();
            for (CimInstance settings : all) {
                String checkpoint = Inventory.guidOf(settings.text("InstanceID").orElse(""));
                isChanged |= connections.mendCheckpoint(vm, checkpoint, switches);
                isChanged |= images.ejectFromCheckpoint(vm, checkpoint, errors);
            }
        } catch (HypervisorException e) {
            LOG.warn("vm {}: {}", vm, e.getMessage());
        }
        return isChanged;
    }
}
