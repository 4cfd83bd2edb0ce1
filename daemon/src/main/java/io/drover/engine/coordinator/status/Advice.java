package io.drover.engine.coordinator.status;

import io.drover.engine.coordinator.scheduling.targets.SpareCapacity;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.NodeStates;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.engine.coordinator.view.OwnQuorum;
import io.drover.engine.coordinator.view.Replicas;
import io.drover.engine.coordinator.view.RollingUpdateState;
import io.drover.engine.coordinator.view.WindowsClusters;
import io.drover.model.NodeId;
import io.drover.model.node.NodeMode;
import io.drover.model.operation.Operation;
import io.drover.model.problem.FaultRemedies;
import io.drover.model.remedy.Action;
import io.drover.model.remedy.ActionKind;
import io.drover.model.remedy.Remedy;
import io.drover.model.settings.LeaseTerms;
import io.drover.model.text.DurationText;
import io.drover.model.text.Summaries;
import io.drover.model.update.MaintenanceWindow;
import io.drover.model.windows.WindowsCluster;
import io.drover.model.windows.WindowsNodeState;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds what could be better, although nothing is wrong now. Pure. */
public final class Advice {
    /** Longer than a backup or the trial of a patch takes. */
    private static final Duration OLD_CHECKPOINT = Duration.ofDays(7);

    private static final int CHECKPOINTS_NAMED = 20;

    private Advice() {}

    public static List<Remedy> of(ClusterView view) {
        boolean needsQuorum = !OwnQuorum.isUnneeded(view);
        Stream<Remedy> general = Stream.of(
                        onWitness(view).filter(_ -> needsQuorum),
                        onLease(view.settings().lease()).filter(_ -> needsQuorum),
                        onAwayRoles(view),
                        new Replications(view).advice(),
                        onUnmergedDisks(view),
                        onFaults(view),
                        onSpareRoom(view),
                        onWindow(view),
                        new RollingUpdateState(view)
                                .windowConflict()
                                .map(why -> Remedy.of(why + "; to use those windows", ActionKind.CANCEL_UPDATE)))
                .flatMap(Optional::stream);
        return Stream.concat(PausedHosts.advice(view), general).toList();
    }

    /** Names the VMs whose checkpoints somebody has probably forgotten, the oldest first. */
    public static Optional<Remedy> onCheckpoints(ClusterView view) {
        List<String> old = view.nodes().values().stream()
                .flatMap(node -> node.abilities().failover().storage().oldestCheckpoints().entrySet().stream())
                .filter(oldest -> oldest.getValue().plus(OLD_CHECKPOINT).isBefore(view.now()))
                .sorted(Map.Entry.<String, Instant>comparingByValue().thenComparing(Map.Entry.comparingByKey()))
                .map(oldest -> oldest.getKey() + " ("
                        + Duration.between(oldest.getValue(), view.now()).toDays() + " days)")
                .toList();
        return old.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        Remedy.of(
                                "old checkpoints slow down the disks of " + Summaries.names(old, CHECKPOINTS_NAMED)
                                        + ", and keep growing; delete those that nobody needs: Get-VMSnapshot, Remove-VMSnapshot"));
    }

    /** Names the VMs whose disks were not merged after their last checkpoint, as failed backups leave them. */
    public static Optional<Remedy> onUnmergedDisks(ClusterView view) {
        List<String> vms = view.nodes().values().stream()
                .flatMap(node -> node.abilities().failover().storage().unmerged().stream())
                .distinct()
                .sorted()
                .toList();
        return vms.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        Remedy.of(
                                "the disks of " + Summaries.names(vms, CHECKPOINTS_NAMED)
                                        + " are .avhdx files that no checkpoint explains, and keep growing; to have Hyper-V merge them, make a checkpoint and delete it, or shut the VM down"));
    }

    private static Optional<Remedy> onWitness(ClusterView view) {
        boolean areTwoHosts = view.nodes().size() == 2
                && view.nodes().values().stream()
                        .noneMatch(node -> node.record().witness());
        if (!areTwoHosts) {
            return Optional.empty();
        }
        boolean isReplicaPair =
                view.vms().values().stream().noneMatch(vm -> vm.spec().isProtected())
                        && view.nodes().keySet().stream().anyMatch(node -> Replicas.canRecoverAny(view, node));
        return Optional.of(
                isReplicaPair
                        ? Remedy.of(
                                "if one of two hosts fails, you must force quorum before you can fail over to replicas. To avoid that,"
                                        + " add a witness on any third machine",
                                ActionKind.INVITE_NODE)
                        : FaultRemedies.NO_WITNESS);
    }

    /** Windows brings roles back after a failure only if their policy says so. */
    private static Optional<Remedy> onAwayRoles(ClusterView view) {
        List<NodeView> homes = view.nodes().values().stream()
                .filter(host -> !host.record().windows().away().isEmpty())
                .filter(host -> NodeStates.closed(host, view).isEmpty())
                .toList();
        if (homes.isEmpty() || view.operations().values().stream().anyMatch(Operation::hasOpenRoles)) {
            return Optional.empty();
        }
        WindowsClusters windows = new WindowsClusters(view);
        return homes.stream()
                .filter(host -> windows.stateOf(host).equals(Optional.of(WindowsNodeState.UP)))
                .filter(host -> !windows.awayFrom(host).isEmpty())
                .findFirst()
                .map(host -> Remedy.of(
                        host.id() + " is in service without "
                                + Summaries.names(windows.awayFrom(host).stream()
                                        .map(WindowsCluster.Role::vm)
                                        .toList())
                                + ", which had to leave it; to fail back",
                        Action.failBack(host.id())));
    }

    private static Optional<Remedy> onLease(LeaseTerms lease) {
        Duration usual = LeaseTerms.DEFAULTS.toleratedInterruption();
        return lease.toleratedInterruption().compareTo(usual) >= 0
                ? Optional.empty()
                : Optional.of(Remedy.of(
                        "a network interruption of more than " + DurationText.format(lease.toleratedInterruption())
                                + " can pause VMs; unless failover has to be this fast",
                        Action.set("lease.toleratedInterruption", DurationText.format(usual))));
    }

    /** Advises a cluster that was founded with less time to pause than a new one gets. Only a validation shows it. */
    public static Optional<Remedy> onTimeToPause(ClusterView view) {
        LeaseTerms lease = view.settings().lease();
        Duration usual = LeaseTerms.HYPERV.pauseBefore();
        boolean isHyperv = view.nodes().values().stream()
                .flatMap(node -> node.report().stream())
                .anyMatch(report -> report.abilities().hasRegistrations());
        if (!isHyperv || OwnQuorum.isUnneeded(view) || lease.pauseBefore().compareTo(usual) >= 0) {
            return Optional.empty();
        }
        return Optional.of(Remedy.of(
                "a host that needs more than " + DurationText.format(lease.pauseBefore())
                        + " to pause its VMs turns them off in a long network interruption; to allow "
                        + DurationText.format(usual) + ", which delays fencing by "
                        + DurationText.format(usual.minus(lease.pauseBefore())),
                Action.set("lease.pauseBefore", DurationText.format(usual))
                        .setting("lease.toleratedInterruption", DurationText.format(lease.toleratedInterruption()))));
    }

    private static Optional<Remedy> onFaults(ClusterView view) {
        return view.settings().health().emptyOnFault()
                ? Optional.empty()
                : Optional.of(Remedy.of(
                        "VMs stay on a host with a fatal hardware error; to have them migrate away",
                        Action.set("health.emptyOnFault", true)));
    }

    /** Planned work may use the spare room. That is worth knowing, and no reason to call anybody. */
    private static Optional<Remedy> onSpareRoom(ClusterView view) {
        return view.nodes().values().stream().allMatch(node -> node.record().mode() == NodeMode.ACTIVE)
                ? Optional.empty()
                : SpareCapacity.shortage(view)
                        .map(why -> Remedy.of("the spare capacity is in use while a host is out of service: " + why));
    }

    private static Optional<Remedy> onWindow(ClusterView view) {
        List<NodeId> unable = view.nodes().values().stream()
                .filter(NodeView::lacksUpdateCommands)
                .map(NodeView::id)
                .toList();
        return unable.isEmpty() || view.settings().maintenance().window().equals(MaintenanceWindow.NONE)
                ? Optional.empty()
                : Optional.of(Remedy.of(
                        "the maintenance window will pass unused, because no update command is configured on "
                                + Summaries.names(unable) + "; see",
                        ActionKind.PREVIEW_UPDATE));
    }
}
