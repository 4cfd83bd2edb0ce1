package io.drover.cli.output;

import io.drover.proto.v1.AffinityRule;
import io.drover.proto.v1.RuleStatus;
import java.util.List;

/** Rules that keep VMs together or apart. */
public final class RulesView {
    private RulesView() {}

    /** Renders one row per rule. */
    public static List<String> list(List<RuleStatus> rules, boolean colours) {
        Table table = new Table()
                .column("RULE")
                .column("KIND")
                .column("VMS")
                .column("ENFORCED")
                .column("HOLDS")
                .column("MESSAGE");
        for (RuleStatus status : rules) {
            AffinityRule rule = status.getRule();
            table.row(
                    rule.getName(),
                    StateLabels.of(rule.getKind()) + scope(rule),
                    String.join(", ", rule.getVmsList()),
                    rule.getEnforced() ? "yes" : "no",
                    status.getHolds() ? new Table.Cell("yes", Colour.GREEN) : new Table.Cell("no", Colour.RED),
                    message(status));
        }
        return table.lines(colours);
    }

    private static String message(RuleStatus status) {
        if (status.getHolds()) {
            return "";
        }
        return status.getWhere() + "; "
                + (status.getWhy().isEmpty() ? "the cluster is correcting this" : status.getWhy());
    }

    /** A rule in a few words. */
    public static String text(AffinityRule rule) {
        return StateLabels.lower(rule.getKind()) + " " + String.join(", ", rule.getVmsList()) + scope(rule)
                + (rule.getEnforced() ? ", enforced" : ", where possible");
    }

    private static String scope(AffinityRule rule) {
        return rule.getScopeValue() > io.drover.proto.v1.RuleScope.RULE_SCOPE_HOST_VALUE
                ? " by " + StateLabels.lower(rule.getScope())
                : "";
    }
}
