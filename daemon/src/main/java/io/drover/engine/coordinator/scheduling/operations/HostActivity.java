package io.drover.engine.coordinator.scheduling.operations;

import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.Reports;
import io.drover.model.VmId;
import io.drover.model.report.GuestReport;
import java.util.Optional;

/** Work of a host that holds up the move of one of its VMs, such as a backup. Pure. */
final class HostActivity {
    private HostActivity() {}

    /** Returns what a running VM's host is doing that a move has to wait for. That uses up no attempt. */
    static Optional<String> awaited(Round round, VmId vm) {
        ClusterView view = round.view();
        return round.vm(vm)
                .flatMap(record -> record.phase().node())
                .filter(owner -> Reports.isHeard(view, owner))
                .flatMap(owner -> Reports.guest(view, vm, owner)
                        .filter(guest -> guest.isInMemory() && guest.awaited().isWaiting())
                        .map(GuestReport::waitsFor)
                        .or(() -> WindowsDrains.awaited(view, owner)));
    }
}
