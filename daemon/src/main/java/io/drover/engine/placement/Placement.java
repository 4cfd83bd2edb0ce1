package io.drover.engine.placement;

import io.drover.engine.placement.Choice.Chosen;
import io.drover.engine.placement.Choice.Nowhere;
import io.drover.engine.placement.Choice.Refusal;
import io.drover.model.ByteCount;
import io.drover.model.Limits;
import io.drover.model.NodeId;
import io.drover.model.Summaries;
import io.drover.model.VmId;
import io.drover.model.VmSpec;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Chooses hosts for VMs.
 *
 * <p>Hard constraints: the host is open, is a possible owner, has the VM's networks and enough memory, and has no VM
 * that an enforced rule keeps apart from it.
 *
 * <p>Preferences, in order: better health, more companions already there, fewer VMs to move, higher preferred owner
 * rank, rules that are not enforced, larger share of memory left afterwards, fewer guests. Ties are broken by name, so
 * the result is deterministic.
 */
public final class Placement {
    private Placement() {}

    /**
     * Chooses a host for one VM that no rule names.
     *
     * @param hosts the current state of all hosts
     * @param barred hosts to exclude even if open: the VM's current host, and those that refused it
     * @param wanted the only acceptable host; empty for any
     */
    public static Choice choose(VmSpec vm, Collection<Host> hosts, Set<NodeId> barred, Optional<NodeId> wanted) {
        return choose(Party.of(vm), hosts, Affinity.NONE, barred, wanted);
    }

    /**
     * Chooses one host for a party of VMs.
     *
     * @param hosts the current state of all hosts
     * @param barred hosts to exclude even if open
     * @param wanted the only acceptable host; empty for any
     */
    public static Choice choose(
            Party party, Collection<Host> hosts, Affinity affinity, Set<NodeId> barred, Optional<NodeId> wanted) {
        List<Refusal> refusals = new ArrayList<>();
        List<Host> open = new ArrayList<>();
        for (Host host : hosts) {
            if (wanted.isPresent() && !wanted.get().equals(host.id())) {
                continue;
            }
            refusal(party, host, affinity, barred).ifPresentOrElse(refusals::add, () -> open.add(host));
        }
        Optional<Host> best = open.stream().min(preference(party, affinity));
        if (best.isEmpty()) {
            return new Nowhere(refusals);
        }
        return new Chosen(best.get().id(), why(party, best.get(), open.size(), wanted.isPresent()));
    }

    /** Returns why a host cannot take a VM that no rule names, or empty if it can. */
    public static Optional<String> objection(VmSpec vm, Host host, Set<NodeId> barred) {
        return objection(Party.of(vm), host, Affinity.NONE, barred);
    }

    /** Returns why a host cannot take a party of VMs, or empty if it can. */
    public static Optional<String> objection(Party party, Host host, Affinity affinity, Set<NodeId> barred) {
        return refusal(party, host, affinity, barred).map(Refusal::why);
    }

    private static Optional<Refusal> refusal(Party party, Host host, Affinity affinity, Set<NodeId> barred) {
        return hindrance(party, host, affinity, barred).or(() -> lackOfMemory(party, host));
    }

    private static Optional<Refusal> hindrance(Party party, Host host, Affinity affinity, Set<NodeId> barred) {
        if (host.closed().isPresent()) {
            return refused(host, host.closed().get(), "");
        }
        if (barred.contains(host.id())) {
            return refused(host, "refused it, or has it already", "");
        }
        for (VmSpec vm : party.movers()) {
            if (host.vms().contains(vm.id())) {
                continue;
            }
            Optional<Refusal> objection = unsuitable(vm, host).or(() -> tooNear(vm, party, host, affinity));
            if (objection.isPresent()) {
                return party.movers().size() == 1
                        ? objection
                        : refused(
                                host,
                                "for " + vm.id() + ": " + objection.get().why(),
                                objection.get().remedy());
            }
        }
        int newcomers = newcomers(party, host);
        return newcomers > 0 && host.guests() + newcomers > Limits.VMS_PER_NODE
                ? refused(
                        host, "would have more than " + Limits.VMS_PER_NODE + " VMs, the limit of a node", "add a node")
                : Optional.empty();
    }

    private static Optional<Refusal> refused(Host host, String why, String remedy) {
        return Optional.of(new Refusal(host.id(), why, remedy));
    }

    private static Optional<Refusal> lackOfMemory(Party party, Host host) {
        long needed = memoryNeeded(party, host);
        if (needed == 0 && host.memoryFree() < 0) {
            return refused(
                    host,
                    "has promised " + ByteCount.text(-host.memoryFree()) + " of memory more than it has",
                    Refusal.MAKE_ROOM);
        }
        if (host.memoryFree() < needed) {
            String whom = party.movers().size() == 1 ? "" : " for " + party.names() + ", which belong together";
            String need = " memory free, " + ByteCount.text(needed) + " needed" + whom;
            return Optional.of(new Refusal(
                    host.id(),
                    "has " + ByteCount.text(Math.max(0, host.memoryFree())) + " of" + need,
                    "has too little" + need,
                    Refusal.MAKE_ROOM));
        }
        return Optional.empty();
    }

    private static Optional<Refusal> unsuitable(VmSpec vm, Host host) {
        if (!vm.mayRunOn(host.id())) {
            // A long list would not fit into the records of a large drain.
            String owners = vm.possibleOwners().size() > Summaries.NAMES_LISTED
                    ? "..."
                    : vm.possibleOwners().stream().map(NodeId::value).collect(Collectors.joining(","));
            return refused(
                    host,
                    "is not among its possible owners",
                    "let it run on " + host.id() + ": drover vm set " + vm.id().argument() + " possibleOwners=" + owners
                            + "," + host.id());
        }
        for (String network : vm.networks()) {
            if (!host.networks().contains(network)) {
                return refused(host, "has no virtual switch '" + network + "'", "create that switch on " + host.id());
            }
        }
        return Optional.empty();
    }

    private static Optional<Refusal> tooNear(VmSpec vm, Party party, Host host, Affinity affinity) {
        for (Map.Entry<VmId, String> other : affinity.apartFrom(vm.id()).entrySet()) {
            VmId name = other.getKey();
            if (host.vms().contains(name) || host.leaving().contains(name)) {
                return refused(
                        host,
                        "has " + name + ", from which rule '" + other.getValue() + "' keeps it apart",
                        withoutRule(other.getValue()));
            }
            if (party.movers().stream().anyMatch(mover -> mover.id().equals(name))) {
                return refused(
                        host,
                        "would have " + name + " too, from which rule '" + other.getValue()
                                + "' keeps it apart, while another keeps them together",
                        withoutRule(other.getValue()));
            }
        }
        return Optional.empty();
    }

    private static String withoutRule(String rule) {
        return "do without the rule: drover rules remove " + rule;
    }

    /** Sorts better hosts first. */
    static Comparator<Host> preference(Party party, Affinity affinity) {
        return Comparator.comparing(Host::health)
                .thenComparing(host -> -companions(party, host))
                .thenComparing(host -> newcomers(party, host))
                .thenComparing(host -> preferenceRank(party, host.id()))
                .thenComparing(host -> displeasure(party, host, affinity))
                .thenComparing(host -> -freeShareAfter(party, host))
                .thenComparing(Host::guests)
                .thenComparing(Host::id);
    }

    private static int companions(Party party, Host host) {
        int found = 0;
        for (VmId companion : party.companions()) {
            found += host.vms().contains(companion) ? 1 : 0;
        }
        return found;
    }

    private static int newcomers(Party party, Host host) {
        int found = 0;
        for (VmSpec vm : party.movers()) {
            found += host.vms().contains(vm.id()) ? 0 : 1;
        }
        return found;
    }

    /** Returns a node's rank among the preferred owners. Unlisted nodes rank last. */
    public static int preferenceRank(VmSpec vm, NodeId node) {
        int index = vm.preferredOwners().indexOf(node);
        return index < 0 ? vm.preferredOwners().size() : index;
    }

    /** Returns the sum of a node's ranks for a party. Lower is better. */
    public static int preferenceRank(Party party, NodeId node) {
        int sum = 0;
        for (VmSpec vm : party.movers()) {
            sum += preferenceRank(vm, node);
        }
        return sum;
    }

    private static int displeasure(Party party, Host host, Affinity affinity) {
        int sum = 0;
        for (VmSpec vm : party.movers()) {
            sum += affinity.displeasure(vm.id(), host.vms());
        }
        return sum;
    }

    private static long memoryNeeded(Party party, Host host) {
        long needed = 0;
        for (VmSpec vm : party.movers()) {
            needed += host.vms().contains(vm.id()) ? 0 : vm.memory();
        }
        return needed;
    }

    private static double freeShareAfter(Party party, Host host) {
        return (double) (host.memoryFree() - memoryNeeded(party, host)) / Math.max(1, host.memoryTotal());
    }

    private static String why(Party party, Host host, int candidates, boolean asked) {
        if (asked) {
            return "as requested";
        }
        boolean preferred =
                party.movers().stream().anyMatch(vm -> vm.preferredOwners().contains(host.id()));
        return (preferred ? "a preferred owner, " : "") + "best of " + candidates + ", "
                + ByteCount.text(host.memoryFree()) + " free";
    }
}
