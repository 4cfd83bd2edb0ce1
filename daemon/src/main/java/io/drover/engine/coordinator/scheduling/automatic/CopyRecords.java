package io.drover.engine.coordinator.scheduling.automatic;

import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.scheduling.targets.CopyChoices;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.CopyStates;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.event.EventKind;
import io.drover.model.event.Reason;
import io.drover.model.event.Severity;
import io.drover.model.vm.OtherCopy;
import io.drover.model.vm.Phase;
import io.drover.model.vm.ReplicationRole;
import io.drover.model.vm.VmRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Keeps the replicas and restored copies in the VMs' records current, so that a conflict outlasts any host or agent. */
public final class CopyRecords {
    private CopyRecords() {}

    public static void advance(Round round) {
        Set<VmId> names = new TreeSet<>();
        for (NodeView node : round.view().nodes().values()) {
            names.addAll(node.abilities().copyReports().keySet());
        }
        for (VmRecord vm : round.vms().unsettled()) {
            if (!vm.otherCopies().isEmpty()) {
                names.add(vm.id());
            }
        }
        names.forEach(name -> round.vm(name).ifPresent(vm -> update(round, vm)));
    }

    private static void update(Round round, VmRecord vm) {
        ClusterView view = round.view();
        VmRecord next = vm.withOtherCopies(CopyStates.of(view, vm));
        Optional<NodeId> primary = newPrimary(view, next);
        if (primary.isPresent()) {
            round.put(
                    CopyChoices.replacedByCopy(view, next, primary.get()),
                    Set.of(primary.get()),
                    Reason.of(
                            Severity.INFO,
                            EventKind.VM,
                            vm.id(),
                            "is now the copy on " + primary.get() + ", because replication was reversed"));
        } else if (!next.otherCopies().equals(vm.otherCopies())) {
            round.put(next, events(vm, next).toArray(Reason[]::new));
        }
    }

    /** Returns the host of the primary copy, once the original has become its replica and no third copy conflicts. */
    private static Optional<NodeId> newPrimary(ClusterView view, VmRecord vm) {
        boolean isReversed = !(vm.phase() instanceof Phase.Migrating)
                && vm.phase()
                        .node()
                        .filter(node -> hasRole(view, vm, node, ReplicationRole.STANDBY))
                        .isPresent();
        return vm.otherCopies().stream()
                .map(OtherCopy::node)
                .filter(node -> isReversed
                        && hasRole(view, vm, node, ReplicationRole.PRIMARY)
                        && vm.conflictingHosts().stream().allMatch(node::equals))
                .findFirst();
    }

    private static boolean hasRole(ClusterView view, VmRecord vm, NodeId node, ReplicationRole role) {
        return CopyStates.report(view, vm, node)
                .filter(copy -> copy.role() == role && !copy.definition().isEmpty())
                .isPresent();
    }

    private static List<Reason> events(VmRecord before, VmRecord after) {
        List<Reason> events = new ArrayList<>();
        for (OtherCopy copy : after.otherCopies()) {
            boolean isNew = before.copyOn(copy.node())
                    .filter(old -> old.state() == copy.state())
                    .isEmpty();
            boolean hasBlocked =
                    before.copyOn(copy.node()).filter(OtherCopy::blocksStart).isPresent();
            if (hasBlocked && copy.activity() == OtherCopy.Activity.OVERTAKEN) {
                events.add(Reason.of(
                        Severity.INFO,
                        EventKind.VM,
                        after.id(),
                        "has run since its conflicting copy on " + copy.node()
                                + " stopped, so it may restart and fail over again"));
            } else if ((isNew || !hasBlocked) && copy.state() == OtherCopy.State.CONFLICTING && copy.blocksStart()) {
                events.add(Reason.of(
                        Severity.ERROR,
                        EventKind.VM,
                        after.id(),
                        "has a conflicting copy on " + copy.node() + "; Drover starts neither until you choose one"));
            } else if (isNew && copy.state() == OtherCopy.State.TEST) {
                events.add(Reason.of(
                        Severity.INFO,
                        EventKind.VM,
                        after.id(),
                        "was running when its copy on " + copy.node() + " started, so that copy counts as a test"));
            } else if (isNew && copy.state() == OtherCopy.State.REJECTED && copy.isToBeSavedIfRunning()) {
                events.add(Reason.of(
                        Severity.WARNING,
                        EventKind.VM,
                        after.id(),
                        "has an old copy that is running on " + copy.node()
                                + "; Drover saves that copy, and sets its automatic start action to Nothing"));
            }
        }
        for (OtherCopy copy : before.otherCopies()) {
            if (copy.state() == OtherCopy.State.CONFLICTING
                    && !after.conflictingHosts().contains(copy.node())) {
                events.add(Reason.of(
                        Severity.INFO, EventKind.VM, after.id(), "no longer has a conflicting copy on " + copy.node()));
            }
        }
        return events;
    }
}
