package io.drover.engine.placement;

import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.settings.AffinityRule;
import io.drover.model.settings.Racks;
import io.drover.model.settings.RuleScope;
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
import java.util.stream.Stream;

/**
 * The cluster's rules, indexed for placement: the VMs that each VM must, or would prefer to, be with or apart from.
 * Enforced keep-together rules that share a VM merge into one group. Used by one thread.
 */
public final class Affinity {
    /** No rules. */
    public static final Affinity NONE = new Affinity(List.of(), Racks.NONE);

    private final Map<VmId, SortedSet<VmId>> groups = new HashMap<>();
    private final Partners apart = new Partners();
    private final Partners together = new Partners();
    private final Partners ratherApart = new Partners();
    private final Partners ratherTogether = new Partners();
    private final Partners wide = new Partners();

    /** The enforced rules that bind VMs in pairs: all but those that form groups. */
    private final Partners paired = new Partners();

    private final Racks racks;

    /** Each VM's partners under one kind of rule. Computed on demand, because a large rule has very many pairs. */
    private static final class Partners {
        private final Map<VmId, List<AffinityRule>> rules = new HashMap<>();
        private final Map<VmId, SortedMap<VmId, String>> found = new HashMap<>();

        void add(AffinityRule rule) {
            rule.vms()
                    .forEach(vm ->
                            rules.computeIfAbsent(vm, _ -> new ArrayList<>()).add(rule));
        }

        List<AffinityRule> naming(VmId vm) {
            return rules.getOrDefault(vm, List.of());
        }

        /** Returns each partner with the name of a rule that names both. */
        SortedMap<VmId, String> of(VmId vm) {
            List<AffinityRule> naming = rules.get(vm);
            if (naming == null) {
                return Collections.emptyNavigableMap();
            }
            return found.computeIfAbsent(vm, _ -> {
                SortedMap<VmId, String> others = new TreeMap<>();
                naming.forEach(rule -> rule.vms().forEach(other -> others.put(other, rule.name())));
                others.remove(vm);
                return Collections.unmodifiableSortedMap(others);
            });
        }
    }

    private Affinity(List<AffinityRule> rules, Racks racks) {
        this.racks = racks;
        for (AffinityRule rule : rules) {
            boolean joins = rule.kind() == AffinityRule.Kind.TOGETHER;
            boolean isWide = rule.scope() != RuleScope.HOST;
            if (isWide) {
                wide.add(rule);
            }
            if (rule.enforced() && (isWide || !joins)) {
                paired.add(rule);
            }
            // VMs in different racks are on different hosts too, but those in one rack need not share a host.
            if (!joins) {
                (rule.enforced() ? apart : ratherApart).add(rule);
            } else if (!isWide && rule.enforced()) {
                merge(rule);
                together.add(rule);
            } else if (!isWide) {
                ratherTogether.add(rule);
            }
        }
    }

    /** Indexes rules for a cluster without racks. */
    public static Affinity of(List<AffinityRule> rules) {
        return of(rules, Racks.NONE);
    }

    public static Affinity of(List<AffinityRule> rules, Racks racks) {
        return rules.isEmpty() ? NONE : new Affinity(rules, racks);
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
        return groups.isEmpty() && paired.rules.isEmpty();
    }

    /** Returns the VMs that must share a node with a VM, including the VM itself. */
    public SortedSet<VmId> group(VmId vm) {
        SortedSet<VmId> found = groups.get(vm);
        return found == null ? Collections.unmodifiableSortedSet(new TreeSet<>(Set.of(vm))) : found;
    }

    /**
     * Returns the VMs that must share a VM's node, or must be in or out of its rack or site, and the VM itself. Once
     * the VM is off, these may start on nodes that were closed to them.
     */
    public Stream<VmId> tiedTo(VmId vm) {
        return Stream.concat(
                group(vm).stream(),
                wideRules(vm).stream().filter(AffinityRule::enforced).flatMap(rule -> rule.vms().stream()));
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

    /** Returns the VMs that an enforced rule names, other than one that forms a group. */
    public Set<VmId> paired() {
        return Collections.unmodifiableSet(paired.rules.keySet());
    }

    /** Returns the VMs that such rules name beside a VM. */
    Set<VmId> pairedWith(VmId vm) {
        return paired.of(vm).keySet();
    }

    /** Returns the kind of such a rule that two VMs break on these nodes, or empty if they break none. */
    Optional<AffinityRule.Kind> broken(VmId one, NodeId here, VmId other, NodeId there) {
        for (AffinityRule rule : paired.naming(one)) {
            boolean separates = rule.kind() == AffinityRule.Kind.SEPARATE;
            if (racks.share(rule.scope(), here, there) == separates
                    && paired.naming(other).contains(rule)) {
                return Optional.of(rule.kind());
            }
        }
        return Optional.empty();
    }

    Racks racks() {
        return racks;
    }

    boolean hasWideRules() {
        return !wide.rules.isEmpty();
    }

    /** Returns the rules about racks and sites that name a VM. */
    List<AffinityRule> wideRules(VmId vm) {
        return wide.naming(vm);
    }

    /** Whether a rule that is not enforced names the VM. */
    boolean hasPreferences(VmId vm) {
        return ratherApart.rules.containsKey(vm)
                || ratherTogether.rules.containsKey(vm)
                || (hasWideRules() && wide.naming(vm).stream().anyMatch(rule -> !rule.enforced()));
    }

    /** Returns the name of a rule that groups two VMs: one that names both, or else one that names the first. */
    public String groupRule(VmId vm, VmId other) {
        SortedMap<VmId, String> named = together.of(vm);
        return Optional.ofNullable(named.get(other))
                .orElseGet(() -> named.values().stream().findFirst().orElse(""));
    }

    /** Two VMs that must be both together and apart, which no placement can satisfy. The text names both rules. */
    public record Contradiction(VmId one, VmId other, String text) {}

    public static List<Contradiction> contradictions(List<AffinityRule> rules) {
        List<Contradiction> found = new ArrayList<>();
        for (RuleScope scope : RuleScope.values()) {
            // VMs that share a host share its rack and its site too.
            Affinity joined = of(enforced(rules, AffinityRule.Kind.TOGETHER)
                    .filter(rule -> rule.scope().compareTo(scope) <= 0)
                    .map(rule -> new AffinityRule(rule.name(), rule.kind(), rule.vms(), true))
                    .toList());
            enforced(rules, AffinityRule.Kind.SEPARATE)
                    .filter(rule -> rule.scope() == scope)
                    .forEach(rule -> found.addAll(joined.contradictions(rule)));
        }
        return found;
    }

    private static Stream<AffinityRule> enforced(List<AffinityRule> rules, AffinityRule.Kind kind) {
        return rules.stream().filter(rule -> rule.enforced() && rule.kind() == kind);
    }

    private List<Contradiction> contradictions(AffinityRule separating) {
        List<Contradiction> found = new ArrayList<>();
        Map<VmId, VmId> firstOfGroup = new HashMap<>();
        for (VmId vm : new TreeSet<>(separating.vms())) {
            VmId other = firstOfGroup.putIfAbsent(group(vm).first(), vm);
            if (other != null) {
                found.add(new Contradiction(
                        other,
                        vm,
                        "rule '" + separating.name() + "' keeps " + other + " and " + vm + " apart, and rule '"
                                + groupRule(other, vm) + "' keeps them together"));
            }
        }
        return found;
    }

    /** Scores placing a VM with the given VMs against the rules that are not enforced. Lower is better. */
    int softRulePenalty(VmId vm, Set<VmId> there) {
        int penalty = 0;
        for (VmId other : ratherApart.of(vm).keySet()) {
            penalty += there.contains(other) ? 1 : 0;
        }
        for (VmId other : ratherTogether.of(vm).keySet()) {
            penalty -= there.contains(other) ? 1 : 0;
        }
        return penalty;
    }
}
