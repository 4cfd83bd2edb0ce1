package io.drover.engine.coordinator;

import io.drover.engine.coordinator.requests.GuestNames;
import io.drover.model.VmId;
import io.drover.model.report.ClosingOrder;
import io.drover.model.report.ObservationOrder;
import io.drover.model.report.PracticeProbe;
import io.drover.model.report.ReplicaOrder;
import io.drover.model.windows.PowerOrder;
import io.drover.model.windows.ReadingOrder;
import io.drover.model.windows.RoleOrder;
import io.drover.model.windows.WindowsOrder;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The coordinator's response to a node's report. Orders are repeated for as long as they apply.
 *
 * @param cancellations moves to cancel
 * @param listings running guests that are about to be clustered; the node must record that its lease covers them and
 *     confirm this in its next report
 * @param shares the shares that VMs use, each with a few of its disks; the node reports how it reaches them
 * @param disks disks of VMs that may be cut off from them, and local parent disks; the node reports how it reaches each
 * @param closings the handles that may be closed for the node's VMs that have yet to start
 * @param observations the silent hosts that the node is to observe
 * @param separations the node's VMs whose definition another host has registered too
 * @param windows what its Windows failover cluster is to do
 * @param reading how it is to read that cluster's signals
 * @param roles the roles that it is to have that cluster live migrate
 * @param power the roles that it is to stop, or to bring online again
 * @param cleared the node's VMs that have waited for their dependencies or for a check of other copies, and may start now
 * @param resets the node's guests that are to be reset, if they are still silent
 * @param resumes the node's paused guests that an operator has asked to start
 * @param identifiers which guest each of these names means; see {@link GuestNames}
 * @param replicas what to do with its copies of replicated VMs
 * @param practiceProbe a running host that it may probe
 */
public record NodeOrders(
        List<CancelOrder> cancellations,
        SortedSet<VmId> listings,
        Map<String, List<String>> shares,
        List<String> disks,
        List<ClosingOrder> closings,
        List<ObservationOrder> observations,
        List<VmId> separations,
        Optional<WindowsOrder> windows,
        ReadingOrder reading,
        List<RoleOrder> roles,
        List<PowerOrder> power,
        List<VmId> cleared,
        List<VmId> resets,
        List<VmId> resumes,
        Map<VmId, String> identifiers,
        List<ReplicaOrder> replicas,
        Optional<PracticeProbe> practiceProbe) {
    public static final NodeOrders NONE = new NodeOrders(
            List.of(),
            new TreeSet<>(),
            Map.of(),
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            Optional.empty(),
            ReadingOrder.NONE,
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            Map.of(),
            List.of(),
            Optional.empty());

    public NodeOrders {
        cancellations = List.copyOf(cancellations);
        listings = listings.isEmpty()
                ? Collections.emptySortedSet()
                : Collections.unmodifiableSortedSet(new TreeSet<>(listings));
        shares = shares.isEmpty() ? Map.of() : Collections.unmodifiableMap(new TreeMap<>(shares));
        disks = List.copyOf(disks);
        closings = List.copyOf(closings);
        observations = List.copyOf(observations);
        separations = List.copyOf(separations);
        roles = List.copyOf(roles);
        power = List.copyOf(power);
        cleared = List.copyOf(cleared);
        resets = List.copyOf(resets);
        resumes = List.copyOf(resumes);
        replicas = List.copyOf(replicas);
        identifiers = identifiers.isEmpty() ? Map.of() : Collections.unmodifiableMap(new TreeMap<>(identifiers));
    }
}
