package io.drover.engine.coordinator.failover;

import io.drover.engine.coordinator.failover.FencingRule.Liveness;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.NodeStates;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.engine.coordinator.view.PowerReadings;
import io.drover.engine.coordinator.view.Probers;
import io.drover.engine.coordinator.view.SignsOfLife;
import io.drover.engine.coordinator.view.StorageStay;
import io.drover.model.TimeOrder;
import io.drover.model.node.PowerState;
import io.drover.model.report.DiskUse;
import io.drover.model.report.EndpointAnswer;
import io.drover.model.report.HostObservation;
import io.drover.model.vm.VmSpec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Combines what the other nodes and the fencing device say about one silent host, in one view. Immutable. */
public final class HostEvidence {
    /** How many hosts check each VM's disks, in case one of them cannot. */
    private static final int DISK_CHECKERS = 3;

    private final ClusterView view;
    private final NodeView node;
    private final List<HostObservation> observations = new ArrayList<>();

    public HostEvidence(ClusterView view, NodeView node) {
        this.view = view;
        this.node = node;
        for (NodeView observer : view.nodes().values()) {
            if (NodeStates.isHeard(observer, view.now())) {
                observer.observationOf(node.record()).ifPresent(observations::add);
            }
        }
    }

    /** Returns after how long a silence the probes begin, so that they end within the lease. */
    static Duration probeAfter(ClusterView view) {
        return TimeOrder.shorter(
                view.settings().failover().suspectAfter(),
                TimeOrder.half(view.settings().lease().duration()));
    }

    public Liveness liveness() {
        boolean isAgentHeard = SignsOfLife.last(node, view)
                .filter(at -> at.plus(probeAfter(view)).isAfter(view.now()))
                .isPresent();
        if (isAgentHeard
                || anyFinds(EndpointAnswer.CURRENT)
                || anyFinds(EndpointAnswer.RECENT)
                || PowerReadings.hadPowerRecently(node, view)) {
            return Liveness.ALIVE;
        }
        boolean isProbed = node.host().endpoints().isEmpty()
                || (anyFinds(EndpointAnswer.NONE) && !anyFinds(EndpointAnswer.PENDING));
        if (!isProbed || PowerReadings.isAwaited(node, view)) {
            return Liveness.UNCHECKED;
        }
        return isSilenceEvidence() ? Liveness.UNREACHABLE : Liveness.HIDDEN;
    }

    /**
     * A QEMU host is never probed. It needs no probes, because nobody breaks its locks. A Hyper-V host that has never
     * reported has no endpoints either, but its peers show what it is.
     */
    private boolean isSilenceEvidence() {
        boolean isKindKnown = node.host().computer().isEmpty()
                || view.nodes().values().stream()
                        .anyMatch(other ->
                                !other.record().witness() && other.report().isPresent());
        boolean isQemu = isKindKnown
                && view.nodes().values().stream()
                        .allMatch(other -> other.host().endpoints().isEmpty()
                                && other.report()
                                        .filter(report -> report.abilities().hasRegistrations())
                                        .isEmpty());
        return isQemu
                || view.nodes().values().stream()
                        .anyMatch(prober -> NodeStates.isHeard(prober, view.now())
                                && prober.observationOf(node.record())
                                        .filter(found -> found.answer() == EndpointAnswer.NONE)
                                        .isPresent()
                                && Probers.reaches(prober, node));
    }

    /** Says what shows that the host is running at this moment; empty if nothing does. */
    public Optional<String> currentSignOfLife() {
        if (anyFinds(EndpointAnswer.CURRENT)) {
            return Optional.of("the host answers on the network");
        }
        return PowerReadings.says(PowerState.ON, node, view)
                ? Optional.of("its fencing device says that it has power")
                : Optional.empty();
    }

    private boolean anyFinds(EndpointAnswer answer) {
        return observations.stream().anyMatch(found -> found.answer() == answer);
    }

    /** Returns the hosts that are to check a VM's disks. */
    Stream<NodeView> diskCheckers(VmSpec vm) {
        return StorageStay.hostsThatReach(view, node.record(), vm)
                .filter(checker -> checker.observationOf(node.record()).isPresent())
                .limit(DISK_CHECKERS);
    }

    /** Returns whether a VM's disks are open. If hosts disagree, they are. It is unknown only once all have tried. */
    DiskUse disks(VmSpec vm) {
        DiskUse found = Stream.of(DiskUse.OPEN, DiskUse.FREE, DiskUse.PENDING, DiskUse.UNKNOWN)
                .filter(use ->
                        observations.stream().anyMatch(each -> each.disks().get(vm.id()) == use))
                .findFirst()
                .orElse(DiskUse.PENDING);
        return found == DiskUse.UNKNOWN && isCheckYetToBegin(vm) ? DiskUse.PENDING : found;
    }

    /** A host that has lost the share fails its check at once, perhaps before the others have their orders. */
    private boolean isCheckYetToBegin(VmSpec vm) {
        boolean areOrdersUnderWay = NodeStates.isNew(view)
                && view.nodes().values().stream()
                        .filter(other -> !other.record().witness()
                                && !other.id().equals(node.id())
                                && NodeStates.isInContact(other, view))
                        .anyMatch(other -> other.observationOf(node.record()).isEmpty());
        return areOrdersUnderWay
                || diskCheckers(vm)
                        .flatMap(checker -> checker.observationOf(node.record()).stream())
                        .anyMatch(each -> !each.disks().containsKey(vm.id()));
    }
}
