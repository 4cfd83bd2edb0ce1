package io.drover.engine.coordinator.view;

import io.drover.model.report.GuestReport;
import io.drover.model.settings.FailoverPolicy;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.Phase;
import io.drover.model.vm.VmRecord;
import java.time.Instant;
import java.util.Optional;

/** Determines which VMs count against their node's limit of simultaneous starts. */
public final class StartSlots {
    private StartSlots() {}

    /**
     * Whether a VM occupies a start slot on its node. A recently failed VM does not, because it may keep failing for a
     * long time.
     */
    public static boolean holdsSlot(VmRecord vm, ClusterView view) {
        Instant since = view.findings().startingSince().get(vm.id());
        boolean isNew = vm.phase() instanceof Phase.Assigned && since == null;
        boolean isStarting = since != null
                && since.isAfter(view.now().minus(FailoverPolicy.START_TIMEOUT))
                && !(vm.phase() instanceof Phase.Stopped);
        return (isNew || isStarting) && FailureHistory.recent(vm, view).isEmpty();
    }

    /** Whether a VM is starting, or due to start, on its owner. */
    public static boolean isStarting(VmRecord vm, ClusterView view) {
        if (vm.phase() instanceof Phase.Assigned) {
            return true;
        }
        boolean isWanted =
                vm.desired() == DesiredState.RUNNING && vm.stopRequest().isEmpty() && !vm.failed();
        return isWanted
                && vm.phase() instanceof Phase.Placed placed
                && isOff(Reports.guest(view, vm.id(), placed.owner()));
    }

    private static boolean isOff(Optional<GuestReport> guest) {
        return guest.isEmpty() || guest.get().state() == GuestState.OFF;
    }
}
