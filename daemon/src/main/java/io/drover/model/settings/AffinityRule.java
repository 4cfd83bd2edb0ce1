package io.drover.model.settings;

import io.drover.model.VmId;
import io.drover.model.text.Summaries;
import io.drover.model.text.Words;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A rule that keeps VMs together or apart.
 *
 * @param name unique in the cluster
 * @param vms at least two, without duplicates; VMs that are not clustered are ignored
 * @param enforced if true, a VM waits rather than break the rule; otherwise the rule is best effort
 * @param scope whether it is about hosts, racks or sites
 */
@RecordBuilder
public record AffinityRule(String name, Kind kind, List<VmId> vms, boolean enforced, RuleScope scope)
        implements AffinityRuleBuilder.With {
    /** What a rule asks for. */
    public enum Kind {
        /** All on one host, or in one rack or site. */
        TOGETHER,

        /** No two on one host, or in one rack or site. */
        SEPARATE
    }

    /**
     * Validates the rule.
     *
     * @throws IllegalArgumentException if it names fewer than two VMs, or one twice
     */
    public AffinityRule {
        vms = List.copyOf(vms);
        if (vms.size() < 2 || Set.copyOf(vms).size() != vms.size()) {
            throw new IllegalArgumentException(
                    "vms of rule '" + name + "': " + Summaries.all(vms) + " (expected: at least two, each once)");
        }
    }

    /** Creates a rule about hosts. */
    public AffinityRule(String name, Kind kind, List<VmId> vms, boolean enforced) {
        this(name, kind, vms, enforced, RuleScope.HOST);
    }

    /** Returns the rule for its other VMs. Empty if only one is left. */
    public Optional<AffinityRule> without(VmId vm) {
        List<VmId> others = vms.stream().filter(other -> !other.equals(vm)).toList();
        return others.size() < 2 ? Optional.empty() : Optional.of(withVms(others));
    }

    /** Describes what it asks for, such as "separate dc1, dc2 by rack, enforced". */
    public String text() {
        return Words.of(kind) + " " + vms.stream().map(VmId::value).collect(Collectors.joining(", ")) + scopeText()
                + (enforced ? ", enforced" : "");
    }

    /** Returns the scope for a message, such as " by rack"; empty for hosts. */
    public String scopeText() {
        return scope == RuleScope.HOST ? "" : " by " + scope.name().toLowerCase(Locale.ROOT);
    }
}
