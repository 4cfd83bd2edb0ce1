package io.drover.engine.placement;

import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.problem.Obstacle;
import io.drover.model.problem.Obstacles;
import io.drover.model.settings.RuleScope;
import io.drover.model.vm.VmSpec;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The hard constraints on one party of VMs. Every planner asks here. A host must be open, pass the {@link MoveRule}, satisfy the
 * enforced rules, and have room: memory, processors and places for VMs.
 *
 * <p>It notes where the party's partners are when it is created. Used by one thread.
 */
final class Fit {

    private final PlacementGroup group;
    private final Affinity affinity;
    private final Set<NodeId> barred;
    private final List<WideRule> wideRules;

    /**
     * Prepares the checks.
     *
     * @param hosts all hosts, closed ones included
     * @param barred hosts to exclude even if open
     */
    Fit(PlacementGroup group, Collection<Host> hosts, Affinity affinity, Set<NodeId> barred) {
        this.group = group;
        this.affinity = affinity;
        this.barred = barred;
        this.wideRules = WideRule.of(group, hosts, affinity, true);
    }

    /** Returns why a host cannot take the party, or empty if it can. */
    Optional<Obstacle> refusal(Host host) {
        return hindrance(host, true)
                .or(() -> lackOfRoom(group.newTo(host), host))
                .map(found -> found.at(host.id())
                        .holding(found.vm().orElse(group.movers().get(0).id())));
    }

    /** Returns whether a host could take the party if other VMs left it. */
    boolean suitsIfEmpty(Host host) {
        return group.memory() <= host.memoryTotal() && hindrance(host, false).isEmpty();
    }

    /** Returns whether a host could take the party if it had room. */
    boolean suits(Host host) {
        return hindrance(host, true).isEmpty();
    }

    private Optional<Obstacle> hindrance(Host host, boolean countsRivals) {
        if (host.closed().isPresent()) {
            return host.closed();
        }
        if (barred.contains(host.id())) {
            return Optional.of(Obstacles.passedOver());
        }
        for (VmSpec vm : group.movers()) {
            Optional<Obstacle> objection = objection(vm, host, countsRivals);
            if (objection.isPresent() && !host.vms().contains(vm.id())) {
                return group.movers().size() == 1
                        ? objection
                        : Optional.of(
                                Obstacles.ofMember(vm.id(), objection.get()).holding(vm.id()));
            }
        }
        return Optional.empty();
    }

    private Optional<Obstacle> objection(VmSpec vm, Host host, boolean countsRivals) {
        Optional<Obstacle> found = unsuitable(vm, host);
        if (found.isEmpty() && countsRivals) {
            found = tooNear(vm, host);
        }
        for (int i = 0; found.isEmpty() && i < wideRules.size(); i++) {
            found = wideRules.get(i).objection(host.id());
        }
        return found;
    }

    /** Returns whether a host has room for VMs that it does not have yet. */
    static boolean hasRoom(Host host, long memory, long cpus, int guests) {
        return host.memoryFree() >= memory
                && (guests == 0 || (host.cpusFree() >= cpus && host.guests() + guests <= host.guestsMax()));
    }

    private Optional<Obstacle> lackOfRoom(PlacementGroup newcomers, Host host) {
        long needed = newcomers.memory();
        int guests = newcomers.movers().size();
        if (hasRoom(host, needed, newcomers.cpus(), guests)) {
            return Optional.empty();
        }
        if (guests == 0) {
            return Optional.of(Obstacles.overcommitted(-host.memoryFree()));
        }
        if (host.guests() + guests > host.guestsMax()) {
            return Optional.of(Obstacles.tooManyVms(host.guestsMax()));
        }
        if (host.memoryFree() >= needed) {
            return Optional.of(Obstacles.noProcessors());
        }
        return Optional.of(Obstacles.noMemory(host.memoryFree(), needed, group.movers()));
    }

    /** Returns why a host cannot run a VM, whatever else it has. */
    static Optional<Obstacle> unsuitable(VmSpec vm, Host host) {
        return MoveRule.refusal(MoveQuestion.ofRecord(vm), host);
    }

    private Optional<Obstacle> tooNear(VmSpec vm, Host host) {
        for (Map.Entry<VmId, String> other : affinity.apartFrom(vm.id()).entrySet()) {
            VmId name = other.getKey();
            if (host.vms().contains(name) || host.leaving().contains(name)) {
                return Optional.of(Obstacles.tooNear(other.getValue(), RuleScope.HOST, name));
            }
            if (group.has(name)) {
                return Optional.of(Obstacles.contradiction(other.getValue(), name));
            }
        }
        return Optional.empty();
    }
}
