package io.drover.engine.coordinator.scheduling.automatic;

import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.view.NodeStates;
import io.drover.model.event.EventKind;
import io.drover.model.event.Reason;
import io.drover.model.event.Severity;
import io.drover.model.node.FencingState;
import io.drover.model.node.NodeMode;
import io.drover.model.node.NodeRecord;
import io.drover.model.vm.OutsideAct;
import io.drover.model.vm.VmRecord;
import java.util.Optional;

/**
 * Starts a guest that was shut down just before its host, if that host stays away. The host's own agent decides when
 * the host stays up or boots again. Until {@link OutsideAct#RECENT} has passed, UPS software may still be shutting down
 * the other hosts, so the VM waits.
 */
public final class GuestShutdowns {
    private GuestShutdowns() {}

    public static void advance(Round round) {
        for (VmRecord vm : round.vms().unsettled()) {
            vm.outsideAct()
                    .filter(act -> act.kind() == OutsideAct.Kind.SHUT_DOWN)
                    .ifPresent(act -> decide(round, vm, act));
        }
    }

    private static void decide(Round round, VmRecord vm, OutsideAct shutdown) {
        Optional<NodeRecord> host = round.node(shutdown.node());
        boolean hasWaited = shutdown.at()
                .filter(at -> round.view().now().isAfter(at.plus(OutsideAct.RECENT)))
                .isPresent();
        if (host.isEmpty()) {
            round.put(vm.withoutOutsideAct());
        } else if (hasWaited && isDown(host.get()) && vm.spec().failsOver() && round.isEnabled()) {
            round.put(
                    vm.wentDownWith(shutdown.node()),
                    Reason.of(
                            Severity.INFO,
                            EventKind.VM,
                            vm.id(),
                            "went down with " + shutdown.node() + ", and will be restarted"));
        }
    }

    /** An agent that was merely stopped does not show that its host is down. */
    private static boolean isDown(NodeRecord host) {
        boolean hasDied =
                host.fencing() == FencingState.FENCED && host.expectedBack().isEmpty();
        return hasDied || host.isConfirmedOff() || (NodeStates.isGone(host) && host.mode() == NodeMode.LEAVING);
    }
}
