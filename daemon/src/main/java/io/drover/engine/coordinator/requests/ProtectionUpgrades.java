package io.drover.engine.coordinator.requests;

import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.HostSuitability;
import io.drover.engine.coordinator.view.NodeStates;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.model.Grade;
import io.drover.model.event.EventKind;
import io.drover.model.event.Reason;
import io.drover.model.event.Severity;
import io.drover.model.vm.Phase;
import io.drover.model.vm.ProtectionLevel;
import io.drover.model.vm.VmRecord;

/** Makes a VM highly available as soon as it qualifies, if its lower protection level was chosen automatically. */
public final class ProtectionUpgrades {
    private ProtectionUpgrades() {}

    public static void advance(Round round) {
        for (VmRecord vm : round.vms().unsettled()) {
            if (vm.spec().isProtectionLevelProvisional()
                    && vm.spec().traits().pin().isEmpty()
                    && !(vm.phase() instanceof Phase.Migrating)) {
                round.view().nodes().values().stream()
                        .filter(host -> couldStart(host, vm, round.view()))
                        .findFirst()
                        .ifPresent(host -> raise(round, vm, host));
            }
        }
    }

    /** A protected VM is paused with its lease, so it takes another host that is known to lack nothing. */
    private static boolean couldStart(NodeView host, VmRecord vm, ClusterView view) {
        return NodeStates.closed(host, view).isEmpty()
                && vm.phase()
                        .node()
                        .filter(own -> !own.equals(host.id()))
                        .flatMap(view::node)
                        .filter(owner -> HostSuitability.forFailover(vm.spec(), owner, host)
                                        .grade()
                                == Grade.YES)
                        .isPresent();
    }

    private static void raise(Round round, VmRecord vm, NodeView host) {
        round.put(
                vm.withSpec(
                        vm.spec().withProtectionLevel(ProtectionLevel.PROTECTED).withProtectionLevelProvisional(false)),
                Reason.of(
                        Severity.INFO,
                        EventKind.VM_SETTINGS_CHANGED,
                        vm.id(),
                        "is highly available from now on, because " + host.id() + " could start it"));
    }
}
