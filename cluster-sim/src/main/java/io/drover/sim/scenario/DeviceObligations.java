package io.drover.sim.scenario;

import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.node.FencingState;
import io.drover.model.node.NodeMode;
import io.drover.model.node.NodeRecord;
import io.drover.model.settings.ClusterSettings;
import io.drover.model.settings.FailoverPolicy;
import io.drover.model.vm.VmRecord;
import io.drover.sim.shell.SimCluster;
import io.drover.sim.world.Ensemble;
import io.drover.sim.world.Machine;
import java.util.HashSet;
import java.util.Set;

/** What a cluster must achieve with its fencing devices. It does not rely on the daemon's own marks in the records. */
final class DeviceObligations {
    private final SimCluster cluster;

    /** The hosts that a person has fenced, confirmed dead, shut down, or replaced by another machine while they were off. */
    private final Set<NodeId> turnedOffByPerson = new HashSet<>();

    /** The VMs that have been protected ever since a lease last covered them. */
    private final Set<VmId> protectedThroughout = new HashSet<>();

    private boolean wasSuspendedOrForced;

    DeviceObligations(SimCluster cluster) {
        this.cluster = cluster;
        cluster.world().ensemble().writes().observe((writer, epoch, changed) -> changed.forEach(this::note));
    }

    private void note(Ensemble.Changed change) {
        if (change.after() instanceof NodeRecord node) {
            boolean isRequested = node.powerOffRequestedAt().isPresent();
            boolean isReplaced = change.before() instanceof NodeRecord before
                    && before.fencing() == FencingState.FENCED
                    && !before.home().cards().equals(node.home().cards());
            if (isRequested || isReplaced || node.isConfirmedOff() || node.mode() == NodeMode.LEAVING) {
                turnedOffByPerson.add(node.id());
            }
        } else if (change.after() instanceof ClusterSettings settings) {
            wasSuspendedOrForced |= settings.failover().mode() == FailoverPolicy.Mode.DISARMED
                    || settings.forcedQuorum().isPresent();
        } else if (change.before() instanceof VmRecord before) {
            if (!(change.after() instanceof VmRecord after && after.spec().isProtected())) {
                protectedThroughout.remove(before.id());
            } else if (!before.spec().isUnleased()) {
                protectedThroughout.add(before.id());
            }
        }
    }

    boolean hasDevice(NodeId host) {
        return cluster.plan().nodes().stream().anyMatch(node -> node.id().equals(host) && node.hasFencing());
    }

    /** Returns whether an unleased VM must fail over when this host is off. */
    boolean mustFailOver(VmId vm, NodeId host) {
        return protectedThroughout.contains(vm) && hasDevice(host);
    }

    /** Returns whether the cluster has powered the host off by its own decision, and is free to undo that. */
    boolean mustPowerOn(Machine host) {
        return host.baseboard().hasSwitchedOff()
                && !host.baseboard().hasFailed()
                && !turnedOffByPerson.contains(host.id())
                && !wasSuspendedOrForced;
    }
}
