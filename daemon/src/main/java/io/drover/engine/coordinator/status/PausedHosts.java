package io.drover.engine.coordinator.status;

import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.NodeStates;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.model.VmId;
import io.drover.model.node.DrainStatus;
import io.drover.model.node.NodeRecord;
import io.drover.model.node.NodeState;
import io.drover.model.remedy.ActionKind;
import io.drover.model.remedy.Remedy;
import io.drover.model.report.GuestReport;
import io.drover.model.text.Summaries;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the guests on hosts that are paused. Such a host looks ready for a reboot, which would stop them. Pure. */
public final class PausedHosts {
    private PausedHosts() {}

    /** Returns the guests in the memory of a paused host, whoever manages them; none for any other host. */
    public static List<VmId> stillRunning(NodeView host, ClusterView view) {
        return NodeStates.of(host, view) == NodeState.PAUSED
                ? host.report().stream()
                        .flatMap(report -> report.guestsThat(GuestReport::isInMemory).stream())
                        .sorted()
                        .toList()
                : List.of();
    }

    /** Leaves out the hosts of a rolling update, which minds their VMs, and failed drains, which are problems. */
    static Stream<Remedy> advice(ClusterView view) {
        return view.nodes().values().stream()
                .filter(host -> !host.record().isPausedByUpdate()
                        && host.record().drainStatus() != DrainStatus.FAILED
                        && view.clusterStop().isEmpty())
                .flatMap(host -> advice(host.record(), stillRunning(host, view)).stream());
    }

    private static Optional<Remedy> advice(NodeRecord host, List<VmId> guests) {
        if (guests.isEmpty()) {
            // A planned failover still sends its last changes when the guest is off.
            return Optional.of(Remedy.of(host.id() + " is being drained; do not reboot it yet"))
                    .filter(_ -> host.drainStatus() == DrainStatus.IN_PROGRESS);
        }
        String runs = " still runs " + Summaries.names(guests);
        return Optional.of(
                host.drainStatus() == DrainStatus.IN_PROGRESS
                        ? Remedy.of(host.id() + " is being drained, and" + runs + "; do not reboot it yet")
                        : Remedy.of(host.id() + " is paused, but" + runs)
                                .and(Remedy.of("before you reboot it", ActionKind.DRAIN_NODE, host.id())));
    }
}
