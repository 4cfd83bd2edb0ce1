package io.drover.engine.placement;

import io.drover.engine.placement.Choice.Refusal;
import io.drover.model.ByteCount;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.VmSpec;
import io.drover.model.text.Summaries;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The hard constraints on one party of VMs. Every planner asks here. A host must be open, be a possible owner, have the
 * VMs' networks and whatever else they need, satisfy the enforced rules, and have room: memory, processors and places
 * for VMs.
 *
 * <p>It notes where the party's partners are when it is created. Used by one thread.
 */
final class Fit {

    private final Party party;
    private final Affinity affinity;
    private final Set<NodeId> barred;
    private final List<WideRule> wideRules;

    /**
     * Prepares the checks.
     *
     * @param hosts all hosts, closed ones included
     * @param barred hosts to exclude even if open
     */
    Fit(Party party, Collection<Host> hosts, Affinity affinity, Set<NodeId> barred) {
        this.party = party;
        this.affinity = affinity;
        this.barred = barred;
        this.wideRules = WideRule.of(party, hosts, affinity, true);
    }

    /** Returns why a host cannot take the party, or empty if it can. */
    Optional<Refusal> refusal(Host host) {
        Optional<Refusal> refusal = hindrance(host, true);
        return refusal.isPresent() ? refusal : lackOfRoom(party.newTo(host), host);
    }

    /** Returns whether a host could take the party if other VMs left it. */
    boolean suitsIfEmpty(Host host) {
        return party.memory() <= host.memoryTotal() && hindrance(host, false).isEmpty();
    }

    /** Returns whether a host could take the party if it had room. */
    boolean suits(Host host) {
        return hindrance(host, true).isEmpty();
    }

    private Optional<Refusal> hindrance(Host host, boolean countsRivals) {
        if (host.closed().isPresent()) {
            return refused(host, host.closed().get(), "");
        }
        if (barred.contains(host.id())) {
            return refused(host, "refused it, or has it already", "");
        }
        for (VmSpec vm : party.movers()) {
            Optional<Refusal> objection = objection(vm, host, countsRivals);
            if (objection.isPresent() && !host.vms().contains(vm.id())) {
                return party.movers().size() == 1
                        ? objection
                        : refused(
                                host,
                                "for " + vm.id() + ": " + objection.get().why(),
                                objection.get().remedy());
            }
        }
        return Optional.empty();
    }

    private Optional<Refusal> objection(VmSpec vm, Host host, boolean countsRivals) {
        Optional<Refusal> found = unsuitable(vm, host);
        if (found.isEmpty() && countsRivals) {
            found = tooNear(vm, host);
        }
        for (int i = 0; found.isEmpty() && i < wideRules.size(); i++) {
            WideRule rule = wideRules.get(i);
            found = rule.objection(host.id()).flatMap(why -> refused(host, why, withoutRule(rule.name())));
        }
        return found;
    }

    private static Optional<Refusal> refused(Host host, String why, String remedy) {
        return Optional.of(new Refusal(host.id(), why, remedy));
    }

    /** Returns whether a host has room for VMs that it does not have yet. */
    static boolean hasRoom(Host host, long memory, long cpus, int guests) {
        return host.memoryFree() >= memory
                && (guests == 0 || (host.cpusFree() >= cpus && host.guests() + guests <= host.guestsMax()));
    }

    private Optional<Refusal> lackOfRoom(Party newcomers, Host host) {
        long needed = newcomers.memory();
        int guests = newcomers.movers().size();
        if (hasRoom(host, needed, newcomers.cpus(), guests)) {
            return Optional.empty();
        }
        if (guests == 0) {
            return refused(
                    host,
                    "has given out " + ByteCount.text(-host.memoryFree()) + " of memory more than it has",
                    Refusal.MAKE_ROOM);
        }
        if (host.guests() + guests > host.guestsMax()) {
            return refused(
                    host, "would have more than " + host.guestsMax() + " VMs, the limit of a node", "add a node");
        }
        if (host.memoryFree() >= needed) {
            return refused(
                    host,
                    "would have more virtual processors than placement.cpuRatio allows",
                    "raise placement.cpuRatio, or add a node");
        }
        String whom = party.movers().size() == 1 ? "" : " for " + party.names() + ", which belong together";
        String need = " memory free, " + ByteCount.text(needed) + " needed" + whom;
        return Optional.of(new Refusal(
                host.id(),
                "has " + ByteCount.text(Math.max(0, host.memoryFree())) + " of" + need,
                "has too little" + need,
                Refusal.MAKE_ROOM));
    }

    /** Returns why a host cannot run a VM, whatever else it has. */
    static Optional<Refusal> unsuitable(VmSpec vm, Host host) {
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
                return refused(
                        host,
                        "has no virtual switch '" + network + "'",
                        "create it on " + host.id() + ": in Hyper-V a virtual switch, for QEMU a Linux bridge");
            }
        }
        return host.abilities().lack(vm).flatMap(lack -> refused(host, lack.why(), lack.remedy()));
    }

    private Optional<Refusal> tooNear(VmSpec vm, Host host) {
        for (Map.Entry<VmId, String> other : affinity.apartFrom(vm.id()).entrySet()) {
            VmId name = other.getKey();
            if (host.vms().contains(name) || host.leaving().contains(name)) {
                return refused(
                        host,
                        "has " + name + ", from which rule '" + other.getValue() + "' keeps it apart",
                        withoutRule(other.getValue()));
            }
            if (party.has(name)) {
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
}
