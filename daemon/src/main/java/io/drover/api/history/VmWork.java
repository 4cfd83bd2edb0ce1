package io.drover.api.history;

import io.drover.engine.coordinator.scheduling.targets.ShutdownRules;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.NodeStates;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.model.DesiredState;
import io.drover.model.GuestReport;
import io.drover.model.GuestState;
import io.drover.model.NodeState;
import io.drover.model.Operation;
import io.drover.model.OutageCause;
import io.drover.model.OutsideAct;
import io.drover.model.Phase;
import io.drover.model.Purpose;
import io.drover.model.Vitals;
import io.drover.model.VmRecord;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Says whether a VM works, by the records and by what its host has just reported. Pure. */
final class VmWork {
    private VmWork() {}

    /** Returns why the VM does not work; empty if it does. {@link OutageCause#NOT_STARTED} stands for any wait. */
    static Optional<OutageCause> lack(VmRecord vm, ClusterView view) {
        if (vm.phase() instanceof Phase.Stopped || vm.phase() instanceof Phase.Assigned) {
            return Optional.of(intent(vm, view).orElse(OutageCause.NOT_STARTED));
        }
        NodeView host = view.nodes().get(vm.phase().node().orElseThrow());
        if (host == null || !NodeStates.isHeard(host, view.now())) {
            return Optional.of(unheard(vm, host, view));
        }
        Optional<GuestReport> guest = host.guest(vm.id());
        GuestState state = guest.map(GuestReport::state).orElse(GuestState.OFF);
        if (vm.phase() instanceof Phase.Migrating) {
            // The blackout of a live migration is shorter than a look.
            return Optional.empty();
        } else if (state == GuestState.RUNNING || state == GuestState.ARRIVED || state == GuestState.INCOMING) {
            return ailment(guest.orElseThrow().vitals());
        }
        boolean isHeld = state == GuestState.PAUSED || state == GuestState.SAVED;
        return intent(vm, view)
                .or(() -> guest.flatMap(known -> ailment(known.vitals())))
                .or(() -> Optional.of(isHeld ? OutageCause.PAUSED : OutageCause.NOT_STARTED));
    }

    private static OutageCause unheard(VmRecord vm, @Nullable NodeView host, ClusterView view) {
        boolean isProvedOff = host != null
                && NodeStates.of(host, view) == NodeState.DOWN
                && !vm.spec().isUnleased();
        if (vm.isParked() || isProvedOff) {
            return intent(vm, view).orElse(OutageCause.HOST_LOST);
        }
        return OutageCause.UNSEEN;
    }

    private static Optional<OutageCause> ailment(Vitals vitals) {
        return switch (vitals) {
            case SILENT -> Optional.of(OutageCause.HUNG);
            case STALLED -> Optional.of(OutageCause.STORAGE);
            case DOUBTFUL -> Optional.of(OutageCause.UNSEEN);
            case UNKNOWN, BEATING -> Optional.empty();
        };
    }

    /** Returns why somebody, or the cluster, wants the VM not to run now. */
    static Optional<OutageCause> intent(VmRecord vm, ClusterView view) {
        if (vm.desired() == DesiredState.OFF || vm.has(OutsideAct.Kind.SAVED)) {
            return Optional.of(OutageCause.STOPPED);
        } else if (view.clusterStop().isPresent()) {
            return Optional.of(OutageCause.CLUSTER_STOPPED);
        } else if (vm.phase() instanceof Phase.Stopped
                && ShutdownRules.keptFor(view, vm).isPresent()) {
            return Optional.of(OutageCause.HOST_WORK);
        }
        return vm.stopRequest().map(request -> {
            Operation operation = view.operations().get(request.operation());
            if (operation != null && operation.isRestart()) {
                return OutageCause.STOPPED;
            }
            boolean isForced = operation != null
                    && (operation.purpose() == Purpose.FAILING_HOST || operation.purpose() == Purpose.PREEMPTION);
            return isForced ? OutageCause.DISPLACED : OutageCause.HOST_WORK;
        });
    }
}
