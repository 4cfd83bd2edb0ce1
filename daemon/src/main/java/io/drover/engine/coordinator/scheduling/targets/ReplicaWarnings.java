package io.drover.engine.coordinator.scheduling.targets;

import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.OldCopies;
import io.drover.engine.coordinator.view.Replicas;
import io.drover.engine.coordinator.view.Reports;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.problem.FaultRemedies;
import io.drover.model.report.GuestReport;
import io.drover.model.report.ReplicaOrder;
import io.drover.model.text.Summaries;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.ProtectionLevel;
import io.drover.model.vm.ReplicationState;
import io.drover.model.vm.StartAction;
import io.drover.model.vm.VmRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Words what an administrator should know before a VM fails over to its replica. Pure. */
final class ReplicaWarnings {
    private ReplicaWarnings() {}

    /**
     * Returns one sentence for each warning.
     *
     * @param recovered the VMs that fail over with this one, and start before it
     * @param isHostUp whether the VM's host is up during the failover
     */
    static List<String> of(
            ClusterView view, VmRecord vm, Replicas.Standby replica, Set<VmId> recovered, boolean isHostUp) {
        List<String> warnings = new ArrayList<>();
        vm.phase().node().ifPresent(host -> {
            if (isHostUp) {
                warnings.addAll(ofLiveHost(view, vm, host));
            } else {
                oldCopy(view, vm, host).ifPresent(warnings::add);
            }
            vm.spec().startAfter().stream()
                    .filter(name -> !recovered.contains(name))
                    .flatMap(name -> view.vm(name).stream())
                    .filter(other -> !(isHostUp && Reports.isRunningOn(view, other.id(), host)))
                    .filter(other -> Replicas.isOn(other, host)
                            && other.desired() == DesiredState.RUNNING
                            && other.spec().effectiveLevel() == ProtectionLevel.MOVED)
                    .forEach(other -> warnings.add("it starts after " + other.id()
                            + ", which does not fail over with it; to start without that VM, stop it"));
        });
        if (vm.desired() == DesiredState.OFF) {
            warnings.add("it is meant to be off, so its replica is not started");
        }
        Replicas.failedTest(view, vm).ifPresent(test -> warnings.add("its replica has failed its last test"));
        warnings.addAll(ofReplica(vm, replica));
        return warnings;
    }

    private static List<String> ofReplica(VmRecord vm, Replicas.Standby replica) {
        List<String> warnings = new ArrayList<>();
        if (replica.replication().state() == ReplicationState.SUSPENDED) {
            warnings.add("its replication is paused, so its replica has nothing that it wrote since");
        } else if (replica.replication().state() == ReplicationState.RESYNCHRONIZING) {
            warnings.add("its replica is being resynchronized, so it has the data from before that began");
        }
        if (replica.replication().isExtended()) {
            warnings.add("its replication is extended to a third server, which receives nothing after a failover");
        }
        if (replica.replication().switches().isEmpty() && !vm.spec().networks().isEmpty()) {
            warnings.add("its replica has no network; connect it on "
                    + replica.host().id() + " with Connect-VMNetworkAdapter");
        }
        int disks = replica.replication().diskSizes().size();
        if (!vm.replica().unreplicatedDisks().isEmpty()) {
            warnings.add("it loses the data on " + Summaries.names(vm.replica().unreplicatedDisks())
                    + ", which its replication leaves out; a copy on the replica is outdated");
        } else if (disks > 0 && disks < vm.spec().disks().size()) {
            warnings.add("its replica has only " + disks + " of its "
                    + vm.spec().disks().size() + " disks");
        }
        if (vm.spec().traits().isKnown() && vm.spec().traits().pin().isEmpty()) {
            warnings.add(
                    "its files are on a share, so a host without its replica may be able to start it without losing"
                            + " data");
        }
        return warnings;
    }

    private static List<String> ofLiveHost(ClusterView view, VmRecord vm, NodeId host) {
        List<String> warnings = new ArrayList<>();
        warnings.add("its host " + host + " is up; if its disks can be repaired, starting it there loses no data");
        if (Reports.guest(view, vm.id(), host).filter(GuestReport::isInMemory).isPresent()) {
            warnings.add("it waits for its storage on " + host + ", and is turned off there first");
        }
        if (vm.replica().startAction() != StartAction.NOTHING) {
            warnings.add("Drover first sets the automatic start action on " + host
                    + " to Nothing; if Hyper-V refuses that, the VM does not fail over");
        }
        return warnings;
    }

    /** A host is switched on in one way for all its VMs. The way for an old copy that starts at once is safe for all. */
    private static boolean mustStartDisconnected(ClusterView view, NodeId host) {
        return !Reports.isHeard(view, host)
                && view.vms().on(host).stream()
                        .anyMatch(vm -> vm.replica().mayStartAtOnce()
                                && !Replicas.of(view, vm).isEmpty());
    }

    private static Optional<String> oldCopy(ClusterView view, VmRecord vm, NodeId host) {
        if (!vm.replica().mayStartAtOnce() && mustStartDisconnected(view, host)) {
            return Optional.of("the old copies of other VMs may start when " + host + " boots; "
                    + FaultRemedies.KEEP_OLD_COPIES_OFF);
        }
        if (OldCopies.atBoot(view, vm) != vm.replica().startAction()) {
            return Optional.of(
                    "the nodes that are off can form the old cluster again, which may start the old copy; switch "
                            + host + " on only while it can reach this cluster");
        }
        if (vm.replica().startAction() == StartAction.DELAYED && !Reports.isHeard(view, host)) {
            return Optional.of(
                    "switch " + host
                            + " on only while it can reach this cluster; otherwise Hyper-V starts the old copy after five minutes");
        }
        Optional<String> risk = switch (vm.replica().startAction()) {
            case NOTHING, DELAYED -> Optional.empty();
            case START -> Optional.of("Hyper-V will start the old copy when " + host + " boots");
            case START_IF_RUNNING ->
                Optional.of("Hyper-V will start the old copy when " + host + " boots, if it was running");
            case UNKNOWN ->
                Optional.of("Hyper-V may start the old copy when " + host
                        + " boots, because its automatic start action is unknown");
        };
        return risk.map(text -> text + "; " + precaution(view, vm, host));
    }

    private static String precaution(ClusterView view, VmRecord vm, NodeId host) {
        if (!Reports.isHeard(view, host)) {
            return FaultRemedies.KEEP_OLD_COPIES_OFF;
        }
        return Replicas.result(
                        view,
                        host,
                        vm.spec().prepareReplica() ? ReplicaOrder.prepare(vm.spec()) : ReplicaOrder.delayStart(vm))
                .filter(result -> !result.isSuccess())
                .map(result -> "it could not be prepared: " + result.text())
                .orElse("it is being prepared");
    }
}
