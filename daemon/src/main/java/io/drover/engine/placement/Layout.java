package io.drover.engine.placement;

import io.drover.model.Grade;
import io.drover.model.NodeId;
import io.drover.model.vm.VmSpec;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/** The hosts while a plan is made. The open ones stay sorted, emptiest first, and changes can be undone. Single use. */
final class Layout {

    static final Comparator<Host> EMPTIEST_FIRST = (one, other) -> {
        int order = one.health().compareTo(other.health());
        order = order != 0 ? order : Double.compare(other.freeShareAfter(0), one.freeShareAfter(0));
        order = order != 0 ? order : Integer.compare(one.guests(), other.guests());
        return order != 0 ? order : one.id().compareTo(other.id());
    };

    private final Host[] open;
    private final List<Host> closed = new ArrayList<>();
    private final Affinity affinity;
    private final long largest;
    private final List<Change> changes = new ArrayList<>();
    private long looks;

    private record Change(Host before, Host after) {}

    Layout(List<Host> hosts, Affinity affinity) {
        List<Host> taking = new ArrayList<>(hosts.size());
        long most = 1;
        for (Host host : hosts) {
            (host.closed().isEmpty() ? taking : closed).add(host);
            most = Math.max(most, host.memoryTotal());
        }
        this.open = taking.toArray(new Host[0]);
        Arrays.sort(open, EMPTIEST_FIRST);
        this.affinity = affinity;
        this.largest = most;
    }

    Affinity affinity() {
        return affinity;
    }

    /** Returns a snapshot of the open hosts, emptiest first. */
    List<Host> open() {
        looks += open.length;
        return List.of(open);
    }

    /** Returns a snapshot of all hosts. */
    List<Host> hosts() {
        List<Host> all = new ArrayList<>(Arrays.asList(open));
        all.addAll(closed);
        return all;
    }

    /** Returns the current state of an open host. */
    Host host(NodeId id) {
        looks += open.length;
        for (Host host : open) {
            if (host.id().equals(id)) {
                return host;
            }
        }
        throw new IllegalArgumentException("no available host " + id);
    }

    /** Returns the free bytes of all open hosts together. */
    long memoryFree() {
        long sum = 0;
        for (Host host : open) {
            sum += Math.max(0, host.memoryFree());
        }
        return sum;
    }

    /** Returns how often a host was looked at: a measure of effort that is the same on every machine. */
    long looks() {
        return looks;
    }

    /** Counts other work as this many looks. */
    void spend(long work) {
        looks += work;
    }

    Fit fit(Demand demand) {
        return new Fit(demand.group(), affinity.hasWideRules() ? hosts() : List.of(), affinity, demand.barred());
    }

    /** Returns whether a host can take a demand now. */
    static boolean takes(Host host, Demand demand, Fit fit) {
        PlacementGroup group = demand.group();
        return Fit.hasRoom(host, group.memory(), group.cpus(), group.movers().size())
                && demand.allows(host)
                && fit.suits(host);
    }

    /** Returns the host that {@link Placement} would choose. Without wishes, the first few hosts decide it. */
    Optional<Host> emptiest(Demand demand) {
        return shortcut(
                demand,
                this::firstOfEmptiest,
                () -> takers(demand).stream().min(preferences(demand).spreading()));
    }

    /** Takes the quick choice, unless the demand has wishes or that host is not sure to suit it. */
    private Optional<Host> shortcut(
            Demand demand, Function<Demand, Optional<Host>> quick, Supplier<Optional<Host>> thorough) {
        if (!Preferences.isIndifferent(demand.group(), affinity)) {
            return thorough.get();
        }
        Optional<Host> host = quick.apply(demand);
        return host.isEmpty() || Preferences.suitability(demand.group(), host.get()) == Grade.YES
                ? host
                : thorough.get();
    }

    private Optional<Host> firstOfEmptiest(Demand demand) {
        Fit fit = fit(demand);
        long memory = demand.memory();
        Host best = null;
        for (Host host : open) {
            if (best != null && !mayBeat(host, best, memory)) {
                break;
            }
            if ((best == null || host.freeShareAfter(memory) > best.freeShareAfter(memory))
                    && takes(host, demand, fit)) {
                best = host;
            }
        }
        return Optional.ofNullable(best);
    }

    /** A later host has a smaller share free, so it can win only if the VM takes a smaller share of it. */
    private boolean mayBeat(Host later, Host best, long memory) {
        return best.memoryTotal() < largest
                && later.health() == best.health()
                && later.freeShareAfter(0) - (double) memory / largest > best.freeShareAfter(memory);
    }

    /** Returns the host that suits a demand best and has the least memory left afterwards. */
    Optional<Host> tightest(Demand demand) {
        return shortcut(
                demand,
                this::firstOfTightest,
                () -> takers(demand).stream().min(preferences(demand).order().thenComparingLong(Host::memoryFree)));
    }

    private Optional<Host> firstOfTightest(Demand demand) {
        looks += open.length;
        Fit fit = fit(demand);
        Host best = null;
        for (Host host : open) {
            boolean isBetter =
                    best == null || (host.health() == best.health() && host.memoryFree() < best.memoryFree());
            if (isBetter && takes(host, demand, fit)) {
                best = host;
            }
        }
        return Optional.ofNullable(best);
    }

    /** Returns the hosts that can take a demand now. */
    List<Host> takers(Demand demand) {
        looks += open.length;
        Fit fit = fit(demand);
        return Arrays.stream(open).filter(host -> takes(host, demand, fit)).toList();
    }

    Preferences preferences(Demand demand) {
        return new Preferences(demand.group(), affinity.hasWideRules() ? hosts() : List.of(), affinity);
    }

    /** Puts a party on an open host, which must be given in its current state. */
    void put(PlacementGroup group, Host host) {
        Host next = host;
        for (VmSpec vm : group.movers()) {
            next = next.with(vm);
        }
        change(host, next);
    }

    /** Takes a VM off an open host, which must be given in its current state. */
    void remove(VmSpec vm, Host host) {
        change(host, host.without(vm));
    }

    private void change(Host before, Host after) {
        changes.add(new Change(before, after));
        replace(before, after);
    }

    /** Returns a mark for {@link #undo}. */
    int mark() {
        return changes.size();
    }

    void undo(int mark) {
        while (changes.size() > mark) {
            Change last = changes.removeLast();
            replace(last.after, last.before);
        }
    }

    private void replace(Host before, Host after) {
        int from = open[0].id().equals(before.id()) ? 0 : Arrays.binarySearch(open, before, EMPTIEST_FIRST);
        System.arraycopy(open, from + 1, open, from, open.length - from - 1);
        int to = -Arrays.binarySearch(open, 0, open.length - 1, after, EMPTIEST_FIRST) - 1;
        System.arraycopy(open, to, open, to + 1, open.length - to - 1);
        open[to] = after;
    }
}
