package io.drover.api.history;

import com.google.protobuf.Timestamp;
import io.drover.model.TimeOrder;
import io.drover.model.text.NameOrder;
import io.drover.platform.messages.Times;
import io.drover.proto.v1.DecidedFailover;
import io.drover.proto.v1.GuestRun;
import io.drover.proto.v1.Lapse;
import io.drover.proto.v1.Watch;
import io.drover.proto.v1.WatchedPeriod;
import java.time.Instant;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

/** Holds watches by VM, in a limited amount of memory. They may arrive in any order, and repeatedly. Not thread-safe. */
final class WatchIndex {
    /** About 80 MiB. An ordinary year of 8,000 VMs has a quarter of this. */
    private static final int ENTRIES_MAX = 3_000_000;

    /** What a watch itself takes, in entries. */
    private static final int HEAD_WEIGHT = 8;

    private final int entriesMax;
    private final NavigableMap<Instant, Head> watches = new TreeMap<>();
    private final Map<String, VmHistory> vms = new HashMap<>();
    private final SortedSet<String> names = new TreeSet<>(NameOrder::compare);

    /** Lets the entries share their causes and hosts. */
    private final Map<Object, Object> facts = new HashMap<>();

    private long entries;
    private Instant droppedUntil = Instant.EPOCH;

    /**
     * A watch without its entries.
     *
     * @param members by {@link VmHistory#number}; empty if the watch lists none
     * @param weight the memory of the whole watch, in entries
     */
    record Head(
            Instant since,
            Instant until,
            Instant confirmedUntil,
            boolean tracksRemovals,
            Optional<BitSet> members,
            int weight) {}

    WatchIndex() {
        this(ENTRIES_MAX);
    }

    WatchIndex(int entriesMax) {
        this.entriesMax = entriesMax;
    }

    static WatchIndex of(Collection<Watch> watches) {
        WatchIndex index = new WatchIndex();
        watches.forEach(index::put);
        return index;
    }

    /** Takes a new watch, or a longer copy of one. The oldest watches give way if there is no room. */
    void put(Watch watch) {
        Instant since = Times.fromProto(watch.getSince());
        Instant until = Times.fromProto(watch.getUntil());
        Head known = watches.get(since);
        if (known != null) {
            if (!until.isAfter(known.until)) {
                return;
            }
            entries -= known.weight;
            vms.values().forEach(vm -> vm.removeIf(head -> head.since.equals(since)));
        }
        int weight = HEAD_WEIGHT
                + watch.getLapsesCount()
                + watch.getRunsCount()
                + watch.getFailoversCount()
                + watch.getAddedCount()
                + watch.getRemovedCount()
                + watch.getMembers().getVmsCount() / 100;
        Instant confirmedUntil = watch.hasConfirmedUntil() ? Times.fromProto(watch.getConfirmedUntil()) : until;
        Head head = new Head(since, until, confirmedUntil, watch.getTracksRemovals(), members(watch), weight);
        watches.put(since, head);
        addEntries(head, watch);
        entries += weight;
        if (entries > entriesMax) {
            dropOldest();
        }
    }

    private Optional<BitSet> members(Watch watch) {
        BitSet members = new BitSet();
        watch.getMembers().getVmsList().forEach(name -> members.set(vm(name).number()));
        return watch.hasMembers() ? Optional.of(members) : Optional.empty();
    }

    private void addEntries(Head head, Watch watch) {
        watch.getAddedMap().forEach((name, at) -> vm(name).add(head, VmHistory.Mark.ADDED, at, at));
        for (Lapse lapse : watch.getLapsesList()) {
            Timestamp until = lapse.hasUntil() ? lapse.getUntil() : watch.getUntil();
            vm(lapse.getVm())
                    .add(
                            head,
                            shared(lapse.toBuilder()
                                    .clearVm()
                                    .clearSince()
                                    .clearUntil()
                                    .build()),
                            lapse.getSince(),
                            until);
        }
        for (GuestRun run : watch.getRunsList()) {
            vm(run.getVm())
                    .add(
                            head,
                            shared(run.toBuilder()
                                    .clearVm()
                                    .clearSince()
                                    .clearUntil()
                                    .build()),
                            run.getSince(),
                            run.getUntil());
        }
        for (DecidedFailover failover : watch.getFailoversList()) {
            vm(failover.getVm())
                    .add(
                            head,
                            shared(failover.toBuilder().clearVm().clearAt().build()),
                            failover.getAt(),
                            failover.getAt());
        }
        watch.getRemovedMap().forEach((name, at) -> vm(name).add(head, VmHistory.Mark.REMOVED, at, at));
    }

    private Object shared(Object fact) {
        return facts.computeIfAbsent(fact, Function.identity());
    }

    /** Frees a tenth at a time, because it has to visit all entries. */
    private void dropOldest() {
        while (entries > entriesMax - entriesMax / 10 && watches.size() > 1) {
            Head oldest = watches.pollFirstEntry().getValue();
            entries -= oldest.weight;
            droppedUntil = TimeOrder.later(droppedUntil, oldest.until);
        }
        Instant first = watches.firstKey();
        vms.values().forEach(vm -> vm.removeIf(head -> head.since.isBefore(first)));
    }

    /** Returns a VM's history, and adds an empty one for a new name. */
    VmHistory vm(String name) {
        VmHistory history = vms.get(name);
        if (history == null) {
            history = new VmHistory(vms.size());
            vms.put(name, history);
            names.add(name);
        }
        return history;
    }

    /** Returns the VMs, sorted by name. */
    List<String> names() {
        return List.copyOf(names);
    }

    /** Returns the watches, oldest first. */
    List<Head> watches() {
        return List.copyOf(watches.values());
    }

    /** Returns when the latest watch ends; empty if there is none. */
    Optional<Instant> end() {
        return watches.values().stream().map(Head::until).reduce(TimeOrder::later);
    }

    /** Returns the periods whose watches need not be fetched again. */
    List<WatchedPeriod> known() {
        PeriodMap<Boolean> known = new PeriodMap<>();
        known.put(Instant.EPOCH, droppedUntil, true);
        watches.values().forEach(watch -> known.put(watch.since, watch.until, true));
        return known.parts().stream()
                .map(part -> WatchedPeriod.newBuilder()
                        .setSince(Times.toProto(part.from()))
                        .setUntil(Times.toProto(part.to()))
                        .build())
                .toList();
    }
}
