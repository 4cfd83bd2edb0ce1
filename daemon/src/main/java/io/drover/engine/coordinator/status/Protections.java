package io.drover.engine.coordinator.status;

import io.drover.engine.coordinator.scheduling.targets.ReplicaRecovery;
import io.drover.engine.coordinator.scheduling.targets.ReplicaRules;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.Replicas;
import io.drover.model.VmId;
import io.drover.model.node.FencingState;
import io.drover.model.node.NodeMode;
import io.drover.model.node.NodeRecord;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.Protection;
import io.drover.model.vm.ProtectionLevel;
import io.drover.model.vm.VmRecord;
import java.util.Map;

/** Decides each VM's kind of {@link Protection}, and when that calls for an administrator's decision. Pure. */
public final class Protections {
    private final Map<VmId, ReplicaRecovery> recoveries;

    /** Takes the previews of {@link Replications#recoveries}. */
    Protections(Map<VmId, ReplicaRecovery> recoveries) {
        this.recoveries = recoveries;
    }

    public static Protections of(ClusterView view) {
        return new Protections(new Replications(view).recoveries());
    }

    /** A VM with one possible owner has nowhere to go. A VM is recoverable only if its replica fits together with those of its host's other VMs, and has not failed its test. */
    public Protection of(VmRecord vm) {
        if (vm.spec().isRole()) {
            return Protection.WINDOWS;
        } else if (vm.spec().isProtected()) {
            return vm.spec().possibleOwners().size() == 1 ? Protection.NONE : Protection.HIGHLY_AVAILABLE;
        }
        ReplicaRecovery recovery = recoveries.get(vm.id());
        return recovery != null && recovery.isPossible() && !recovery.hasFailedTest()
                ? Protection.REPLICA
                : Protection.NONE;
    }

    /** Returns whether a VM's host has failed, and only that host or a failover to its replica can bring it back. */
    static boolean needsDecision(ClusterView view, VmRecord vm) {
        return vm.desired() == DesiredState.RUNNING
                && vm.spec().effectiveLevel() == ProtectionLevel.MOVED
                && vm.phase()
                        .node()
                        .flatMap(view::node)
                        .filter(host -> staysDown(host.record()))
                        .isPresent()
                && !Replicas.of(view, vm).isEmpty()
                && ReplicaRules.ofVm(view, vm).isEmpty();
    }

    /** Returns whether a VM cannot run on its host although that is up, and could fail over to its replica instead. */
    static boolean isRecoverableFromLiveHost(ClusterView view, VmRecord vm) {
        return ReplicaRules.liveHost(view, vm).isPresent()
                && !ReplicaRules.needsNoRecovery(view, vm)
                && ReplicaRules.ofVm(view, vm).isEmpty();
    }

    /** A host that reboots, or that Drover is about to power on, returns without anybody's help. */
    private static boolean staysDown(NodeRecord host) {
        boolean isExpectedBack = host.fencing() == FencingState.LEFT
                || host.mode() == NodeMode.LEAVING
                || host.isPausedByUpdate()
                || host.powerCycle().isPresent();
        return host.isConfirmedOff() || (host.fencing() == FencingState.FENCED && !isExpectedBack);
    }
}
