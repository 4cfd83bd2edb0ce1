package io.drover.engine.history;

import io.drover.model.TimeOrder;
import io.drover.model.history.DecidedFailover;
import io.drover.model.history.GuestRun;
import io.drover.model.history.HostLog;
import io.drover.model.history.Lapse;
import io.drover.model.history.LostGuest;
import io.drover.model.history.Shift;
import io.drover.model.history.VmFact;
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

/** Holds shifts by VM, in a limited amount of memory. They may arrive in any order, and repeatedly. Not thread-safe. */
public final class ShiftIndex {
    /** About 80 MiB. An ordinary year of 8,000 VMs has a quarter of this. */
    private static final int ENTRIES_MAX = 3_000_000;

    /** What a shift itself takes, in entries. */
    private static final int HEAD_WEIGHT = 8;

    private final int entriesMax;
    private final NavigableMap<Instant, Head> shifts = new TreeMap<>();
    private final Map<String, VmHistory> vms = new HashMap<>();
    private final SortedSet<String> names = new TreeSet<>(NameOrder::compare);

    /** Lets the entries share their causes and hosts. */
    private final Map<VmFact, VmFact> facts = new HashMap<>();

    private long entries;
    private Instant droppedUntil = Instant.EPOCH;

    /**
     * A shift without its entries.
     *
     * @param members by {@link VmHistory#number}; empty if the shift lists none
     * @param weight the memory of the whole shift, in entries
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

    public static ShiftIndex of(Collection<Shift> shifts) {
        ShiftIndex index = new ShiftIndex();
        shifts.forEach(index::put);
        return index;
    }

    /** Takes a new shift, or a longer copy of one. The oldest shifts give way if there is no room. */
    public void put(Shift shift) {
        Instant since = shift.since();
        Instant until = shift.until();
        Head known = shifts.get(since);
        if (known != null) {
            if (!until.isAfter(known.until)) {
                return;
            }
            remove(known);
        }
        int weight = HEAD_WEIGHT
                + shift.lapses().size()
                + shift.logged().runs().size()
                + shift.logged().losses().size()
                + shift.failovers().size()
                + shift.added().size()
                + shift.removed().size()
                + shift.members().map(List::size).orElse(0) / 100;
        Head head = new Head(
                since,
                until,
                shift.confirmedUntil(),
                shift.tracksRemovals(),
                shift.members().map(this::numbers),
                weight);
        shifts.put(since, head);
        addEntries(head, shift);
        entries += weight;
        if (entries > entriesMax) {
            dropOldest();
        }
    }

    private void remove(Head shift) {
        shifts.remove(shift.since);
        entries -= shift.weight;
        vms.values().forEach(vm -> vm.removeIf(head -> head.since.equals(shift.since)));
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
        put(Shift.ofLogs(logs, at));
        try {
            return question.get();
        } finally {
            remove(Objects.requireNonNull(shifts.get(at)));
        }
    }

    private BitSet numbers(List<String> members) {
        BitSet numbers = new BitSet();
        members.forEach(name -> numbers.set(vm(name).number()));
        return numbers;
    }

    private void addEntries(Head head, Shift shift) {
        Instant never = Instant.EPOCH;
        shift.added().forEach((name, at) -> vm(name).add(head, VmFact.Membership.ADDED, at, at));
        for (Lapse lapse : shift.lapses()) {
            VmFact fact = lapse.withVm("").withSince(never).withUntil(Optional.empty());
            vm(lapse.vm()).add(head, shared(fact), lapse.since(), lapse.until().orElse(shift.until()));
        }
        for (GuestRun run : shift.logged().runs()) {
            vm(run.vm()).add(head, shared(run.withVm("").withSince(never).withUntil(never)), run.since(), run.until());
        }
        for (LostGuest loss : shift.logged().losses()) {
            vm(loss.vm()).add(head, shared(loss.withVm("").withAt(never)), loss.at(), loss.at());
        }
        for (DecidedFailover failover : shift.failovers()) {
            vm(failover.vm()).add(head, shared(failover.withVm("").withAt(never)), failover.at(), failover.at());
        }
        shift.removed().forEach((name, at) -> vm(name).add(head, VmFact.Membership.REMOVED, at, at));
    }

    private VmFact shared(VmFact fact) {
        return facts.computeIfAbsent(fact, Function.identity());
    }

    /** Frees a tenth at a time, because it has to visit all entries. */
    private void dropOldest() {
        while (entries > entriesMax - entriesMax / 10 && shifts.size() > 1) {
            Head oldest = shifts.pollFirstEntry().getValue();
            entries -= oldest.weight;
            droppedUntil = TimeOrder.later(droppedUntil, oldest.until);
        }
        Instant first = shifts.firstKey();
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

    /** Returns the shifts, oldest first. */
    List<Head> shifts() {
        return List.copyOf(shifts.values());
    }

    /** Returns when the latest shift ends; empty if there is none. */
    public Optional<Instant> end() {
        return shifts.values().stream().map(Head::until).reduce(TimeOrder::later);
    }

    /** Returns the periods whose shifts need not be fetched again. */
    public List<PeriodMap.Part<Boolean>> known() {
        PeriodMap<Boolean> known = new PeriodMap<>();
        known.put(Instant.EPOCH, droppedUntil, true);
        shifts.values().forEach(shift -> known.put(shift.since, shift.until, true));
        return known.parts();
    }
}
