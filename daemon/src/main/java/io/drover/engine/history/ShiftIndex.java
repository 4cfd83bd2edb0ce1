package io.drover.engine.history;

import io.drover.model.TimeOrder;
import io.drover.model.history.DecidedFailover;
import io.drover.model.history.GuestRun;
import io.drover.model.history.HostLog;
import io.drover.model.history.Lapse;
import io.drover.model.history.LostGuest;
import io.drover.model.history.VmFact;
import io.drover.model.history.Watch;
import io.drover.model.text.NameOrder;
import java.time.Instant;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;

/** Holds watches by VM, in a limited amount of memory. They may arrive in any order, and repeatedly. Not thread-safe. */
public final class ShiftIndex {
    /** About 80 MiB. An ordinary year of 8,000 VMs has a quarter of this. */
    private static final int ENTRIES_MAX = 3_000_000;

    /** What a watch itself takes, in entries. */
    private static final int HEAD_WEIGHT = 8;

    private final int entriesMax;
    private final NavigableMap<Instant, Head> watches = new TreeMap<>();
    private final Map<String, VmHistory> vms = new HashMap<>();
    private final SortedSet<String> names = new TreeSet<>(NameOrder::compare);

    /** Lets the entries share their causes and hosts. */
    private final Map<VmFact, VmFact> facts = new HashMap<>();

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

    public ShiftIndex() {
        this(ENTRIES_MAX);
    }

    public ShiftIndex(int entriesMax) {
        this.entriesMax = entriesMax;
    }

    public static ShiftIndex of(Collection<Watch> watches) {
        ShiftIndex index = new ShiftIndex();
        watches.forEach(index::put);
        return index;
    }

    /** Takes a new watch, or a longer copy of one. The oldest watches give way if there is no room. */
    public void put(Watch watch) {
        Instant since = watch.since();
        Instant until = watch.until();
        Head known = watches.get(since);
        if (known != null) {
            if (!until.isAfter(known.until)) {
                return;
            }
            remove(known);
        }
        int weight = HEAD_WEIGHT
                + watch.lapses().size()
                + watch.logged().runs().size()
                + watch.logged().losses().size()
                + watch.failovers().size()
                + watch.added().size()
                + watch.removed().size()
                + watch.members().map(List::size).orElse(0) / 100;
        Head head = new Head(
                since,
                until,
                watch.confirmedUntil(),
                watch.tracksRemovals(),
                watch.members().map(this::numbers),
                weight);
        watches.put(since, head);
        addEntries(head, watch);
        entries += weight;
        if (entries > entriesMax) {
            dropOldest();
        }
    }

    private void remove(Head watch) {
        watches.remove(watch.since);
        entries -= watch.weight;
        vms.values().forEach(vm -> vm.removeIf(head -> head.since.equals(watch.since)));
    }

    /**
     * Answers a question as if a coordinator had just stored these logs. A node without one has nobody to store them.
     *
     * @param at the last poll of this node's own log
     */
    public <T> T with(HostLog logs, Instant at, Supplier<T> question) {
        if (end().filter(at::isAfter).isEmpty()) {
            return question.get();
        }
        put(Watch.ofLogs(logs, at));
        try {
            return question.get();
        } finally {
            remove(Objects.requireNonNull(watches.get(at)));
        }
    }

    private BitSet numbers(List<String> members) {
        BitSet numbers = new BitSet();
        members.forEach(name -> numbers.set(vm(name).number()));
        return numbers;
    }

    private void addEntries(Head head, Watch watch) {
        Instant never = Instant.EPOCH;
        watch.added().forEach((name, at) -> vm(name).add(head, VmFact.Membership.ADDED, at, at));
        for (Lapse lapse : watch.lapses()) {
            VmFact fact = lapse.withVm("").withSince(never).withUntil(Optional.empty());
            vm(lapse.vm()).add(head, shared(fact), lapse.since(), lapse.until().orElse(watch.until()));
        }
        for (GuestRun run : watch.logged().runs()) {
            vm(run.vm()).add(head, shared(run.withVm("").withSince(never).withUntil(never)), run.since(), run.until());
        }
        for (LostGuest loss : watch.logged().losses()) {
            vm(loss.vm()).add(head, shared(loss.withVm("").withAt(never)), loss.at(), loss.at());
        }
        for (DecidedFailover failover : watch.failovers()) {
            vm(failover.vm()).add(head, shared(failover.withVm("").withAt(never)), failover.at(), failover.at());
        }
        watch.removed().forEach((name, at) -> vm(name).add(head, VmFact.Membership.REMOVED, at, at));
    }

    private VmFact shared(VmFact fact) {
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
    public Optional<Instant> end() {
        return watches.values().stream().map(Head::until).reduce(TimeOrder::later);
    }

    /** Returns the periods whose watches need not be fetched again. */
    public List<PeriodMap.Part<Boolean>> known() {
        PeriodMap<Boolean> known = new PeriodMap<>();
        known.put(Instant.EPOCH, droppedUntil, true);
        watches.values().forEach(watch -> known.put(watch.since, watch.until, true));
        return known.parts();
    }
}
