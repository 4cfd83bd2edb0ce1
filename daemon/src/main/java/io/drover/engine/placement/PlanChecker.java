package io.drover.engine.placement;

import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.settings.AffinityRule;
import io.drover.model.settings.Racks;
import io.drover.model.settings.RuleScope;
import io.drover.model.text.ByteCount;
import io.drover.model.text.Summaries;
import io.drover.model.vm.VmSpec;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Vetoes a plan's invalid moves, whatever produced the plan. It replays the plan in order on its own ledger and is
 * independent of {@link Placement}, so each catches the other's mistakes. (btrplace likewise pairs its solver with a
 * checker for each constraint.)
 *
 * <p>For each move it checks that the VM is on the source; the target is a different, known node that accepts VMs, may
 * own the VM and has its networks; no node exceeds its memory, processors or number of VMs; no two VMs that an enforced
 * rule keeps apart share a host, rack or site; and a VM that must share a rack or site with others joins one of them. A
 * move frees memory on its source for later moves. After the last move, VMs that shared a node under an enforced rule
 * must share one again.
 */
public final class PlanChecker {
    private final Map<NodeId, Host> hosts = new HashMap<>();
    private final Map<NodeId, Long> free = new HashMap<>();
    private final Map<VmId, NodeId> at = new HashMap<>();
    private final Map<VmId, Set<NodeId>> seen = new HashMap<>();
    private final Map<NodeId, Long> cpusGained = new HashMap<>();
    private final Map<NodeId, Integer> vmsGained = new HashMap<>();
    private final List<AffinityRule> rules;
    private final Racks racks;

    private PlanChecker(Collection<Host> hosts, List<AffinityRule> rules, Racks racks) {
        this.racks = racks;
        this.rules = rules.stream().filter(AffinityRule::enforced).toList();
        Set<VmId> named = new HashSet<>();
        this.rules.forEach(rule -> named.addAll(rule.vms()));
        for (Host host : hosts) {
            this.hosts.put(host.id(), host);
            this.free.put(host.id(), host.memoryFree());
            for (Set<VmId> vms : named.isEmpty() ? List.<Set<VmId>>of() : List.of(host.vms(), host.leaving())) {
                vms.forEach(vm -> {
                    if (named.contains(vm)) {
                        mark(vm, host.id());
                    }
                });
            }
        }
    }

    private void mark(VmId vm, NodeId node) {
        seen.computeIfAbsent(vm, _ -> new HashSet<>()).add(node);
    }

    /** One move of a plan. */
    public record Move(VmSpec vm, NodeId source, NodeId target) {}

    /** A rejected move and the reason. */
    public record Veto(Move move, String why) {}

    /**
     * Checks a plan without rules.
     *
     * @param hosts all hosts before the first move
     * @param moves the moves in order; vetoed moves count as not made
     * @return the vetoes in the same order; empty if the plan is sound
     */
    public static List<Veto> check(Collection<Host> hosts, List<Move> moves) {
        return check(hosts, moves, List.of(), Racks.NONE);
    }

    /**
     * Checks a plan.
     *
     * @param hosts all hosts before the first move
     * @param moves the moves in order; vetoed moves count as not made
     * @param rules all of the cluster's rules
     * @return the vetoes in the same order; empty if the plan is sound
     */
    public static List<Veto> check(Collection<Host> hosts, List<Move> moves, List<AffinityRule> rules, Racks racks) {
        Map<Move, String> torn = new HashMap<>();
        while (true) {
            PlanChecker checker = new PlanChecker(hosts, rules, racks);
            List<Veto> vetoes = checker.run(moves, torn);
            int before = torn.size();
            if (rules.stream().anyMatch(rule -> rule.kind() == AffinityRule.Kind.TOGETHER)) {
                torn.putAll(checker.torn(hosts, moves));
            }
            // Other moves may have depended on memory freed by the moves that split a group.
            if (torn.size() == before) {
                return vetoes;
            }
        }
    }

    private List<Veto> run(List<Move> moves, Map<Move, String> torn) {
        List<Veto> vetoes = new ArrayList<>();
        for (Move move : moves) {
            Optional<String> why = Optional.ofNullable(torn.get(move)).or(() -> mistake(move));
            if (why.isPresent()) {
                vetoes.add(new Veto(move, why.get()));
            } else {
                make(move);
            }
        }
        return vetoes;
    }

    /** Returns the moves that split up VMs that shared a node and must stay together. */
    private Map<Move, String> torn(Collection<Host> hosts, List<Move> moves) {
        Map<VmId, Set<NodeId>> before = new PlanChecker(hosts, rules, racks).seen;
        Map<Move, String> torn = new HashMap<>();
        for (AffinityRule rule : rules) {
            boolean tears = rule.kind() == AffinityRule.Kind.TOGETHER
                    && rule.scope() == RuleScope.HOST
                    && nodesOf(rule, before).size() == 1
                    && nodesOf(rule, seen).size() > 1;
            for (Move move : moves) {
                if (tears && rule.vms().contains(move.vm().id())) {
                    torn.put(move, "the VMs of rule '" + rule.name() + "' would end on several nodes");
                }
            }
        }
        return torn;
    }

    private static Set<NodeId> nodesOf(AffinityRule rule, Map<VmId, Set<NodeId>> where) {
        Set<NodeId> nodes = new HashSet<>();
        rule.vms().forEach(vm -> nodes.addAll(where.getOrDefault(vm, Set.of())));
        return nodes;
    }

    private Optional<String> mistake(Move move) {
        Host target = hosts.get(move.target());
        NodeId from = at.getOrDefault(move.vm().id(), move.source());
        if (!from.equals(move.source())) {
            return Optional.of("it is on " + from + " by then, not on " + move.source());
        }
        if (move.target().equals(from)) {
            return Optional.of("it is on " + from + " already");
        }
        if (target == null) {
            return Optional.of("there is no node " + move.target());
        }
        if (target.closed().isPresent()) {
            return Optional.of(target.id() + " " + target.closed().get().why());
        }
        if (!move.vm().possibleOwners().isEmpty() && !move.vm().possibleOwners().contains(target.id())) {
            return Optional.of(target.id() + " may not own it");
        }
        Set<String> missing = new HashSet<>(move.vm().networks());
        missing.removeAll(target.networks());
        if (!missing.isEmpty()) {
            return Optional.of(target.id() + " lacks virtual switches: " + Summaries.all(missing));
        }
        return tooNear(move).or(() -> tooFar(move)).or(() -> excess(move, target));
    }

    private Optional<String> excess(Move move, Host target) {
        if (cpusGained.getOrDefault(target.id(), 0L) + move.vm().cpus() > target.cpusFree()) {
            return Optional.of(target.id() + " would have too many virtual processors");
        }
        if (target.guests() + vmsGained.getOrDefault(target.id(), 0) >= target.guestsMax()) {
            return Optional.of(target.id() + " would have too many VMs");
        }
        long left = free.getOrDefault(target.id(), 0L) - move.vm().memory();
        return left < 0
                ? Optional.of(target.id() + " would lack " + ByteCount.text(-left) + " of memory")
                : Optional.empty();
    }

    private Optional<String> tooNear(Move move) {
        VmId vm = move.vm().id();
        for (AffinityRule rule : rules) {
            if (rule.kind() != AffinityRule.Kind.SEPARATE || !rule.vms().contains(vm)) {
                continue;
            }
            for (VmId other : rule.vms()) {
                boolean there = seen.getOrDefault(other, Set.of()).stream()
                        .anyMatch(node -> racks.share(rule.scope(), node, move.target()));
                if (there && !other.equals(vm)) {
                    return Optional.of(move.target() + (rule.scope() == RuleScope.HOST ? " has " : " is too near to ")
                            + other + ", and rule '" + rule.name() + "' forbids that");
                }
            }
        }
        return Optional.empty();
    }

    private Optional<String> tooFar(Move move) {
        VmId vm = move.vm().id();
        for (AffinityRule rule : rules) {
            if (rule.kind() != AffinityRule.Kind.TOGETHER
                    || rule.scope() == RuleScope.HOST
                    || !rule.vms().contains(vm)) {
                continue;
            }
            List<NodeId> others = rule.vms().stream()
                    .filter(other -> !other.equals(vm))
                    .flatMap(
                            other -> seen.getOrDefault(other, Set.of()).stream().filter(node -> stays(other, node)))
                    .toList();
            if (!others.isEmpty()
                    && others.stream().noneMatch(node -> racks.share(rule.scope(), node, move.target()))) {
                return Optional.of(move.target() + " is too far from the other VMs of rule '" + rule.name() + "'");
            }
        }
        return Optional.empty();
    }

    private boolean stays(VmId vm, NodeId node) {
        Host host = hosts.get(node);
        return host != null && host.closed().isEmpty() && !host.leaving().contains(vm);
    }

    private void make(Move move) {
        cpusGained.merge(move.target(), (long) move.vm().cpus(), Long::sum);
        cpusGained.merge(move.source(), (long) -move.vm().cpus(), Long::sum);
        vmsGained.merge(move.target(), 1, Integer::sum);
        vmsGained.merge(move.source(), -1, Integer::sum);
        long memory = move.vm().memory();
        free.merge(move.target(), -memory, Long::sum);
        free.computeIfPresent(move.source(), (source, bytes) -> bytes + memory);
        at.put(move.vm().id(), move.target());
        Set<NodeId> nodes = seen.computeIfAbsent(move.vm().id(), _ -> new HashSet<>());
        nodes.remove(move.source());
        nodes.add(move.target());
    }
}
