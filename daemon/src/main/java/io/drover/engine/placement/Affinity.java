package io.drover.engine.placement;

import io.drover.model.AffinityRule;
import io.drover.model.VmId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The cluster's rules, indexed for placement: the VMs that each VM must, or would prefer to, be with or apart from.
 * Enforced keep-together rules that share a VM merge into one group. Used by one thread.
 */
public final class Affinity {
    /** No rules. */
    public static final Affinity NONE = new Affinity(List.of());

    private final Map<VmId, SortedSet<VmId>> groups = new HashMap<>();
    private final Partners apart = new Partners();
    private final Partners together = new Partners();
    private final Partners ratherApart = new Partners();
    private final Partners ratherTogether = new Partners();

    /** Each VM's partners under one kind of rule. Computed on demand, because a large rule has very many pairs. */
    private static final class Partners {
        private final Map<VmId, List<AffinityRule>> rules = new HashMap<>();
        private final Map<VmId, SortedMap<VmId, String>> found = new HashMap<>();

        void add(AffinityRule rule) {
            rule.vms()
                    .forEach(vm -> rules.computeIfAbsent(vm, unused -> new ArrayList<>())
                            .add(rule));
        }

        /** Returns each partner with the name of a rule that names both. */
        SortedMap<VmId, String> of(VmId vm) {
            List<AffinityRule> naming = rules.get(vm);
            if (naming == null) {
                return Collections.emptyNavigableMap();
            }
            return found.computeIfAbsent(vm, unused -> {
                SortedMap<VmId, String> others = new TreeMap<>();
                naming.forEach(rule -> rule.vms().forEach(other -> others.put(other, rule.name())));
                others.remove(vm);
                return Collections.unmodifiableSortedMap(others);
            });
        }
    }

    private Affinity(List<AffinityRule> rules) {
        for (AffinityRule rule : rules) {
            boolean joins = rule.kind() == AffinityRule.Kind.TOGETHER;
            if (rule.enforced() && joins) {
                merge(rule);
                together.add(rule);
            } else if (rule.enforced()) {
                apart.add(rule);
            } else {
                (joins ? ratherTogether : ratherApart).add(rule);
            }
        }
    }

    public static Affinity of(List<AffinityRule> rules) {
        return rules.isEmpty() ? NONE : new Affinity(rules);
    }

    private void merge(AffinityRule rule) {
        SortedSet<VmId> all = new TreeSet<>();
        for (VmId vm : rule.vms()) {
            if (!all.contains(vm)) {
                all.addAll(group(vm));
            }
        }
        SortedSet<VmId> merged = Collections.unmodifiableSortedSet(all);
        all.forEach(vm -> groups.put(vm, merged));
    }

    /** Whether no rule is enforced. */
    public boolean isFree() {
        return groups.isEmpty() && apart.rules.isEmpty();
    }

    /** Returns the VMs that must share a node with a VM, including the VM itself. */
    public SortedSet<VmId> group(VmId vm) {
        SortedSet<VmId> found = groups.get(vm);
        return found == null ? Collections.unmodifiableSortedSet(new TreeSet<>(Set.of(vm))) : found;
    }

    /** Whether the VM must share a node with another. */
    public boolean isGrouped(VmId vm) {
        return groups.containsKey(vm);
    }

    /** Returns all groups of two or more VMs that must share a node, sorted by first member. */
    public Collection<SortedSet<VmId>> groups() {
        SortedMap<VmId, SortedSet<VmId>> byFirst = new TreeMap<>();
        groups.values().forEach(group -> byFirst.put(group.first(), group));
        return byFirst.values();
    }

    /** Returns the VMs that must not share a node with a VM, each with the name of a rule that says so. */
    public SortedMap<VmId, String> apartFrom(VmId vm) {
        return apart.of(vm);
    }

    /** Returns the VMs that must be kept apart from some other VM. */
    public Set<VmId> separated() {
        return Collections.unmodifiableSet(apart.rules.keySet());
    }

    /** Returns the name of a rule that groups two VMs: one that names both, or else one that names the first. */
    public String groupRule(VmId vm, VmId other) {
        SortedMap<VmId, String> named = together.of(vm);
        return Optional.ofNullable(named.get(other))
                .orElseGet(() -> named.values().stream().findFirst().orElse(""));
    }

    /** Describes the pairs that must be both together and apart, which no placement can satisfy. */
    public List<String> contradictions() {
        List<String> found = new ArrayList<>();
        separated().stream()
                .filter(this::isGrouped)
                .sorted()
                .forEach(vm -> apartFrom(vm).forEach((other, rule) -> {
                    if (vm.compareTo(other) < 0 && group(vm).contains(other)) {
                        found.add("rule '" + rule + "' keeps " + vm + " and " + other + " apart, and rule '"
                                + groupRule(vm, other) + "' keeps them together");
                    }
                }));
        return found;
    }

    /** Scores placing a VM with the given VMs against the rules that are not enforced. Lower is better. */
    int displeasure(VmId vm, Set<VmId> there) {
        int displeasure = 0;
        for (VmId other : ratherApart.of(vm).keySet()) {
            displeasure += there.contains(other) ? 1 : 0;
        }
        for (VmId other : ratherTogether.of(vm).keySet()) {
            displeasure -= there.contains(other) ? 1 : 0;
        }
        return displeasure;
    }
}
