package io.drover.engine.coordinator.status;

import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.engine.coordinator.view.Replicas;
import io.drover.engine.coordinator.view.Reports;
import io.drover.engine.coordinator.view.UpdatedHost;
import io.drover.engine.coordinator.view.VmIndex;
import io.drover.model.NodeId;
import io.drover.model.node.FencingState;
import io.drover.model.node.LeaseState;
import io.drover.model.node.NodeMode;
import io.drover.model.node.VoterSet;
import io.drover.model.problem.CoordinatorFaults;
import io.drover.model.problem.Fault;
import io.drover.model.report.NodeReport;
import io.drover.model.report.NodeReportBuilder;
import io.drover.model.settings.ClusterSettings;
import io.drover.model.update.HostTurn;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.VmRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The records as a node last read them. Together with its own report, they make a view that the coordinator's code can
 * judge while there is no coordinator. Nothing is decided from it. Pure.
 *
 * @param records a view without reports
 * @param at when ZooKeeper last confirmed them; empty if this node has never read them
 */
public record LastKnown(ClusterView records, Optional<Instant> at) {
    public static final LastKnown NOTHING = new LastKnown(
            new ClusterView(
                    0,
                    Instant.EPOCH,
                    Instant.EPOCH,
                    ClusterSettings.UNSTORED,
                    new TreeMap<>(),
                    Map.of(),
                    new TreeMap<>(),
                    VoterSet.NONE,
                    new TreeMap<>()),
            Optional.empty());

    /** Nodes read every two seconds, and ZooKeeper answers nothing during its own election. */
    private static final Duration OVERDUE = Duration.ofSeconds(5);

    /** Returns whether ZooKeeper still answers. */
    public boolean isCurrent(Instant now) {
        return at.filter(read -> now.isBefore(read.plus(OVERDUE))).isPresent();
    }

    /** Notes that ZooKeeper has answered, and has told of no change. */
    public LastKnown confirmedAt(Instant answer) {
        return at.filter(answer::isAfter).isPresent() ? new LastKnown(records, Optional.of(answer)) : this;
    }

    /** Returns why there is no coordinator, given when ZooKeeper last answered. Outdated records show no cause. */
    public Fault whyNoCoordinator(NodeId self, Optional<String> hypervisorFailure, Instant answer, Instant now) {
        if (!now.minus(OVERDUE).isBefore(answer)) {
            return CoordinatorFaults.recordsUnread("no answer within " + OVERDUE.toSeconds() + " s");
        }
        long connected = records.voters().members().stream()
                .filter(voter -> records.node(voter).flatMap(NodeView::live).isPresent())
                .count();
        return hypervisorFailure
                .map(failure -> CoordinatorFaults.waitsForHypervisor(self, failure))
                .orElseGet(
                        () -> !isCurrent(now) || connected >= records.voters().majority()
                                ? CoordinatorFaults.election()
                                : CoordinatorFaults.noCoordinator());
    }

    /** Returns the view of a coordinator on this node that hears nobody else. */
    public ClusterView view(Optional<NodeReport> own, Instant now) {
        SortedMap<NodeId, NodeView> nodes = new TreeMap<>(records.nodes());
        own.ifPresent(report -> nodes.computeIfPresent(
                report.node(),
                (id, node) -> new NodeView(
                        node.record(), node.live(), Optional.of(new NodeView.Heard(withLease(report), now)))));
        ClusterView view = new ClusterView(
                0,
                Instant.EPOCH,
                now,
                records.settings(),
                nodes,
                records.vms(),
                records.operations(),
                records.voters(),
                new TreeMap<>());
        return own.flatMap(report -> view.node(report.node()))
                .map(self -> withRolesOn(self, view))
                .orElse(view);
    }

    /** The lease returns with the quorum, so its lack is no obstacle to what can be done then. */
    private static NodeReport withLease(NodeReport report) {
        return NodeReportBuilder.builder(report)
                .lease(report.lease().withState(LeaseState.HELD))
                .build();
    }

    /** Windows moves its roles without a coordinator, and no record follows them. */
    private static ClusterView withRolesOn(NodeView self, ClusterView view) {
        VmIndex vms = view.vms();
        for (VmRecord vm : view.vms().values()) {
            if (!vm.spec().isRole()) {
                continue;
            }
            boolean hasStoppedHere = self.guest(vm.id())
                            .filter(guest -> guest.state() == GuestState.OFF)
                            .isPresent()
                    && self.record().windows().roles().stream()
                            .anyMatch(role -> role.vm().equals(vm.id()));
            if (hasStoppedHere) {
                vms = vms.with(vm.stopped(self.id()));
            } else if (!Replicas.isOn(vm, self.id()) && Reports.isRunningOn(view, vm.id(), self.id())) {
                vms = vms.with(vm.withDesired(DesiredState.RUNNING)
                        .foundOn(self.id(), self.record().incarnation()));
            }
        }
        return view.withVms(vms);
    }

    /** Returns the hosts that shut down in order, or that a rolling update reboots. */
    public static List<NodeId> leaving(ClusterView view) {
        return view.nodes().values().stream()
                .filter(node -> node.record().mode() == NodeMode.LEAVING
                        || node.record().fencing() == FencingState.LEFT
                        || new UpdatedHost(view, node)
                                .turn()
                                .flatMap(HostTurn::reboot)
                                .isPresent())
                .map(NodeView::id)
                .toList();
    }
}
