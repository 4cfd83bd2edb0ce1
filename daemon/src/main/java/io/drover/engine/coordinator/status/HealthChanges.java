package io.drover.engine.coordinator.status;

import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.HealthFindings;
import io.drover.engine.coordinator.view.Reports;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.event.EventKind;
import io.drover.model.event.Reason;
import io.drover.model.event.Severity;
import io.drover.model.text.Words;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.Vitals;
import io.drover.model.vm.VmRecord;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Words the events of guests that stop working and of shares that are lost, and of their return. */
public final class HealthChanges {
    private HealthChanges() {}

    /** Returns what has changed since the findings of an earlier view. */
    public static List<Reason> between(HealthFindings earlier, ClusterView view) {
        HealthFindings now = view.findings().health();
        List<Reason> changes = new ArrayList<>();
        onlyIn(now.lostSince(), earlier.lostSince())
                .forEach(loss -> changes.add(Reason.of(
                        Severity.ERROR, EventKind.STORAGE_LOST, loss.node(), "cannot reach " + loss.share())));
        onlyIn(earlier.lostSince(), now.lostSince())
                .filter(loss -> view.node(loss.node())
                        .filter(node -> node.abilities().reach(loss.share()).isReached())
                        .isPresent())
                .forEach(loss -> changes.add(Reason.of(
                        Severity.INFO, EventKind.STORAGE_REACHED, loss.node(), "reaches " + loss.share() + " again")));
        Stream.concat(
                        onlyIn(now.ailingSince(), earlier.ailingSince()),
                        onlyIn(earlier.ailingSince(), now.ailingSince()))
                .flatMap(name -> view.vm(name).stream())
                .forEach(vm -> vm.phase()
                        .node()
                        .flatMap(owner -> ofGuest(view, vm, owner))
                        .ifPresent(changes::add));
        return changes;
    }

    private static <K> Stream<K> onlyIn(Map<K, Instant> these, Map<K, Instant> others) {
        return these.keySet().stream().filter(key -> !others.containsKey(key));
    }

    private static Optional<Reason> ofGuest(ClusterView view, VmRecord record, NodeId owner) {
        VmId vm = record.id();
        if (VmStates.hasHangingDisks(record, owner, view)) {
            return Optional.of(Reason.of(
                            Severity.ERROR,
                            EventKind.VM_HUNG,
                            vm,
                            "is stalled on " + owner + ": " + VmStates.DISKS_HANG)
                    .on(owner));
        }
        return Reports.guest(view, vm, owner)
                .filter(guest -> guest.vitals().isAiling() || guest.state() == GuestState.RUNNING)
                .map(guest -> guest.vitals().isAiling()
                        ? Reason.of(
                                Severity.ERROR,
                                EventKind.VM_HUNG,
                                vm,
                                "is "
                                        + (guest.vitals() == Vitals.STALLED
                                                ? "Paused-Critical"
                                                : Words.of(guest.vitals()))
                                        + " on " + owner + ": " + guest.message())
                        : Reason.of(Severity.INFO, EventKind.VM_WORKS_AGAIN, vm, "works again on " + owner))
                .map(reason -> reason.on(owner));
    }
}
