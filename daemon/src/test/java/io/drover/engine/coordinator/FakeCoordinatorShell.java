package io.drover.engine.coordinator;

import io.drover.engine.coordinator.failover.EvidenceCollector;
import io.drover.engine.coordinator.failover.FencingDuties;
import io.drover.engine.coordinator.failover.FencingDuty;
import io.drover.engine.coordinator.failover.ObservationPlan;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.node.FencingState;
import io.drover.model.node.LiveNode;
import io.drover.model.node.PowerState;
import io.drover.model.vm.VmRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/** The coordinator's shell in a {@link ClusterModel}. It collects reports, builds the view and fences nodes. */
final class FakeCoordinatorShell {
    private static final NodeId COORDINATOR = new NodeId("coordinator");

    private final ClusterModel cluster;
    private final TreeMap<NodeId, NodeView.Heard> heard = new TreeMap<>();
    private final TreeSet<NodeId> switchedOff = new TreeSet<>();
    private final TreeMap<String, String> unreadable = new TreeMap<>();
    private EvidenceCollector collector = new EvidenceCollector(COORDINATOR, List.of());
    private long epoch = 1;
    private Instant since = ClusterModel.START.minusSeconds(3600);

    FakeCoordinatorShell(ClusterModel cluster) {
        this.cluster = cluster;
    }

    ClusterView view() {
        return collector.seen(stored());
    }

    /** Begins a new epoch with no reports and no evidence. */
    void takeOver() {
        epoch++;
        since = cluster.now;
        heard.clear();
        resetEvidence();
    }

    void resetEvidence() {
        collector = new EvidenceCollector(COORDINATOR, devices());
    }

    void unreadable(String path) {
        unreadable.put(path, "a word of a later version");
    }

    /** Carries out the fencing duties that are due. */
    void fence() {
        FencingDuties.of(view()).forEach(this::fulfil);
        ObservationPlan plan = ObservationPlan.of(view());
        cluster.hosts.forEach((id, host) -> host.observer().obey(plan.ordersFor(id)));
    }

    /** The fencing devices carry out the power-off orders they accepted. */
    void cutPower() {
        switchedOff.stream()
                .map(cluster.hosts::get)
                .filter(FakeHost::isPowered)
                .filter(host -> cluster.nodes().get(host.id()).fencing() != FencingState.CLEAR)
                .forEach(FakeHost::powerOff);
    }

    private ClusterView stored() {
        TreeMap<NodeId, NodeView> views = new TreeMap<>();
        cluster.records
                .nodes()
                .forEach((id, record) -> views.put(
                        id,
                        new NodeView(
                                record,
                                cluster.hosts.get(id).inContact()
                                        ? Optional.of(new LiveNode(
                                                id,
                                                record.incarnation(),
                                                id + ":7000",
                                                id + ":8000",
                                                cluster.hosts.get(id).version))
                                        : Optional.empty(),
                                Optional.ofNullable(heard.get(id)))));
        TreeMap<VmId, VmRecord> vms = new TreeMap<>(cluster.records.vms());
        vms.keySet().removeIf(vm -> unreadable.containsKey("vms/" + vm));
        views.keySet().removeIf(node -> unreadable.containsKey("nodes/" + node));
        return new ClusterView(
                        epoch,
                        since,
                        cluster.now,
                        cluster.records.settings(),
                        views,
                        vms,
                        cluster.records.operations(),
                        cluster.records.voters(),
                        new TreeMap<>())
                .withUnreadable(unreadable);
    }

    private List<NodeId> devices() {
        return cluster.hosts.values().stream()
                .filter(FakeHost::hasDevice)
                .map(FakeHost::id)
                .toList();
    }

    /** The coordinator's shell does its duties; who cannot be reached does not answer. */
    private void fulfil(FencingDuty duty) {
        if (duty instanceof FencingDuty.Revoke revoke) {
            revoke.voters().stream()
                    .map(cluster.hosts::get)
                    .filter(this::isReached)
                    .forEach(voter -> {
                        Duration promised = voter.lease().revoke(revoke.node(), revoke.incarnation());
                        collector.revoked(
                                voter.id(), revoke.node(), revoke.incarnation(), cluster.now, cluster.now, promised);
                    });
        } else if (duty instanceof FencingDuty.Announce announce) {
            announce.nodes().stream()
                    .map(cluster.hosts::get)
                    .filter(this::isReached)
                    .forEach(voter -> collector.announced(
                            voter.id(), announce.voters(), voter.lease().announce(announce)));
        } else if (duty instanceof FencingDuty.AskPower ask) {
            PowerState state = cluster.host(ask.node()).isPowered() ? PowerState.ON : PowerState.OFF;
            collector.power(ask.node(), cluster.now, state);
        } else if (duty instanceof FencingDuty.SwitchOff off) {
            // It says yes, and does so a second later.
            collector.offSent(off.node(), cluster.now);
            switchedOff.add(off.node());
        }
    }

    private boolean isReached(FakeHost host) {
        return host != null && host.isUp() && !host.isCut() && host.inContact();
    }

    /** Nodes that their fencing devices have switched off. */
    List<NodeId> shot() {
        return List.copyOf(switchedOff);
    }

    void hear(FakeHost host) {
        if (host.inContact()) {
            heard.put(host.id(), new NodeView.Heard(host.report(), cluster.now));
        }
    }
}
