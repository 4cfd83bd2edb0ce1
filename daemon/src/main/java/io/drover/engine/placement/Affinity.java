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
 * The cluster's rules as placement needs them: whom each VM must be with or apart from, and whom it would rather be with
 * or apart from. Enforced rules that keep VMs together and share one are one: all of them belong together. Used by one
 * thread.
 */
public final class Affinity {
    /** No rules. */
    public static final Affinity NONE = new Affinity(List.of());

    private final Map<VmId, SortedSet<VmId>> groups = new HashMap<>();
    private final Partners apart = new Partners();
    private final Partners together = new Partners();
    private final Partners ratherApart = new Partners();
    private final Partners ratherTogether = new Partners();

    /** The VMs that rules of one kind name beside each VM. Found on demand, because a large rule has very many pairs. */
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

    /** What the rules ask for. */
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

    /** Whether nothing is enforced. */
    public boolean isFree() {
        return groups.isEmpty() && apart.rules.isEmpty();
    }

    /** The VMs that must be on one node with a VM, itself included. */
    public SortedSet<VmId> group(VmId vm) {
        SortedSet<VmId> found = groups.get(vm);
        return found == null ? Collections.unmodifiableSortedSet(new TreeSet<>(Set.of(vm))) : found;
    }

    /** Whether it must be with any other. */
    public boolean isGrouped(VmId vm) {
        return groups.containsKey(vm);
    }

    /** All sets of VMs that must be on one node, each of at least two, in the order of their first members. */
    public Collection<SortedSet<VmId>> groups() {
        SortedMap<VmId, SortedSet<VmId>> byFirst = new TreeMap<>();
        groups.values().forEach(group -> byFirst.put(group.first(), group));
        return byFirst.values();
    }

    /** The VMs that must not be on one node with a VM, with the name of a rule that says so. */
    public SortedMap<VmId, String> apartFrom(VmId vm) {
        return apart.of(vm);
    }

    /** The VMs that must be apart from any other. */
    public Set<VmId> separated() {
        return Collections.unmodifiableSet(apart.rules.keySet());
    }

    /** The name of a rule that asks for two VMs of one group: the one that names both, or one that names the first. */
    public String groupRule(VmId vm, VmId other) {
        SortedMap<VmId, String> named = together.of(vm);
        return Optional.ofNullable(named.get(other))
                .orElseGet(() -> named.values().stream().findFirst().orElse(""));
    }

    /** Pairs of one group that must be apart at the same time: no node can please them. */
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

    /** How ill it suits the wishes of rules that are not enforced if a VM is where these are; lower is better. */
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
