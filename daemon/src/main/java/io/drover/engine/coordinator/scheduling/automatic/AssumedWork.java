package io.drover.engine.coordinator.scheduling.automatic;

import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.view.AssumedReports;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.engine.coordinator.view.Reports;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.operation.Operation;
import io.drover.model.operation.OperationKind;
import io.drover.model.operation.OperationStep;
import io.drover.model.operation.StepState;
import io.drover.model.problem.Obstacle;
import io.drover.model.problem.ObstacleKind;
import io.drover.model.remedy.Remedy;
import io.drover.model.report.GuestReport;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.MigrationResult;
import io.drover.model.vm.MobilityLimit;
import io.drover.model.vm.Phase;
import io.drover.model.vm.Shares;
import io.drover.model.vm.StoragePlan;
import io.drover.model.vm.VmRecord;
import io.drover.model.vm.VmRecordBuilder;
import io.drover.model.vm.VmSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** What hosts do between the rounds of a {@link DryRun}: every move succeeds, and whatever ends by itself ends. Pure. */
final class AssumedWork {
    private static final Set<OperationKind> MOVING =
            Set.of(OperationKind.DRAIN, OperationKind.EVACUATE, OperationKind.RESUME, OperationKind.MIGRATE);

    private AssumedWork() {}

    /** Returns the cluster after the moves that some operations have begun. */
    static ClusterView finished(ClusterView view, Predicate<Operation> isMeant) {
        Round round = new Round(view);
        AssumedReports reports = new AssumedReports();
        for (Operation operation : round.running()) {
            if (MOVING.contains(operation.kind()) && isMeant.test(operation)) {
                round.put(operation.mapSteps(step ->
                        step.state() == StepState.RUNNING && !step.isKept() ? finish(round, reports, step) : step));
            }
        }
        return reports.appliedTo(round.result());
    }

    private static OperationStep finish(Round round, AssumedReports reports, OperationStep step) {
        Optional<NodeView> target = step.target().flatMap(round.view()::node);
        round.vm(step.vm())
                .ifPresent(vm -> target.ifPresent(host -> {
                    vm.phase().nodes().stream()
                            .filter(node -> !node.equals(host.id()))
                            .forEach(node -> reports.remove(node, vm.id()));
                    reports.run(host.id(), vm.spec());
                    round.put(VmRecordBuilder.builder(placed(vm, host))
                            .spec(withFilesMoved(vm.spec(), step.storage(), host))
                            .storageMove(Optional.empty())
                            .replica(vm.replica().withPlanned(Optional.empty()))
                            .build());
                }));
        return step.ended(StepState.DONE, round.view().now(), "", Remedy.NONE, Optional.empty());
    }

    private static VmRecord placed(VmRecord vm, NodeView host) {
        return vm.assignedTo(host.id()).claimedBy(host.id(), host.record().incarnation());
    }

    /** Ties a VM to its host if files move to that host's own disks. A Linux path shows that only in its local folder. */
    private static VmSpec withFilesMoved(VmSpec vm, StoragePlan storage, NodeView host) {
        VmSpec moved = vm.movedTo(storage);
        boolean isLocal = Stream.concat(Stream.of(storage.folder()), storage.disks().values().stream())
                .filter(path -> !path.isEmpty())
                .anyMatch(path -> path.startsWith("/")
                        ? host.abilities()
                                .localFolder()
                                .filter(folder -> !folder.localDisks(moved).isEmpty())
                                .isPresent()
                        : !Shares.isShared(path));
        List<MobilityLimit> limits = new ArrayList<>(vm.traits().mobilityLimits());
        if (isLocal) {
            limits.add(MobilityLimit.LOCAL_FILES);
        }
        return moved.withTraits(vm.traits().withMobilityLimits(limits));
    }

    /** Returns the cluster once a host has reported the memory of the VMs that have just migrated away. */
    static ClusterView departed(ClusterView view, NodeId node) {
        AssumedReports reports = new AssumedReports();
        view.node(node).stream()
                .flatMap(host -> host.guests().keySet().stream())
                .flatMap(name -> view.vm(name).stream())
                .filter(vm -> vm.phase() instanceof Phase.Placed placed
                        && !placed.owner().equals(node))
                .filter(vm -> vm.copyOn(node).isEmpty()
                        && vm.lastMigration()
                                .filter(last -> last.outcome() == MigrationResult.Outcome.SUCCEEDED
                                        && last.source().equals(node))
                                .isPresent())
                .filter(vm -> Reports.guest(view, vm.id(), node)
                        .filter(GuestReport::isInMemory)
                        .isPresent())
                .forEach(vm -> reports.remove(node, vm.id()));
        return reports.appliedTo(view);
    }

    /** Returns whether a VM only waits for its host: for a backup, or for its guest to start or to shut down. */
    static boolean isPassing(ClusterView view, VmId name, Obstacle obstacle) {
        VmRecord vm = view.vm(name).orElseThrow();
        if (!(vm.phase() instanceof Phase.Placed placed) || vm.failed() || vm.isKeptSaved()) {
            return false;
        }
        Optional<GuestReport> guest = Reports.guest(view, name, placed.owner());
        boolean isPaused =
                guest.filter(found -> found.state() == GuestState.PAUSED).isPresent();
        boolean isBusy = vm.stopRequest().isPresent()
                || vm.desired() == DesiredState.OFF
                || guest.filter(found -> found.awaited().isWaiting()).isPresent();
        return obstacle.kind() == ObstacleKind.BUSY ? isBusy : obstacle.kind() == ObstacleKind.NOT_RUNNING && !isPaused;
    }

    /** Returns the cluster once the hosts have brought these VMs into their desired state. */
    static ClusterView passed(ClusterView view, Set<VmId> vms) {
        Round round = new Round(view);
        AssumedReports reports = new AssumedReports();
        for (VmId name : vms) {
            VmRecord vm = view.vm(name).orElseThrow();
            NodeView host = view.node(vm.phase().node().orElseThrow()).orElseThrow();
            if (vm.desired() == DesiredState.OFF) {
                reports.remove(host.id(), name);
                round.put(vm.stopped(host.id()));
            } else {
                reports.run(host.id(), vm.spec());
                round.put(placed(vm, host));
            }
        }
        return reports.appliedTo(round.result());
    }
}
