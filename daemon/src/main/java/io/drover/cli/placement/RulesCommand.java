package io.drover.cli.placement;

import io.drover.cli.command.BaseCommand;
import io.drover.cli.command.Choices;
import io.drover.cli.command.WriteCommand;
import io.drover.cli.output.Printer;
import io.drover.cli.output.RulesView;
import io.drover.client.ClusterClient;
import io.drover.model.text.NameMatch;
import io.drover.platform.json.ProtoJson;
import io.drover.proto.v1.AddRuleRequest;
import io.drover.proto.v1.AddRuleResponse;
import io.drover.proto.v1.AffinityKind;
import io.drover.proto.v1.AffinityRule;
import io.drover.proto.v1.GetConfigRequest;
import io.drover.proto.v1.RemoveRuleRequest;
import io.drover.proto.v1.RemoveRuleResponse;
import io.drover.proto.v1.RuleScope;
import io.drover.proto.v1.RuleStatus;
import io.drover.proto.v1.VmStatus;
import io.drover.shell.ExitCode;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code drover rules}. */
@Command(
        name = "rules",
        description = "Lists, adds and removes affinity and anti-affinity rules.",
        subcommands = {RulesCommand.ListRules.class, RulesCommand.Add.class, RulesCommand.Remove.class})
public final class RulesCommand {
    /** {@code drover rules list}. */
    @Command(name = "list", description = "Lists the rules, and whether each is currently satisfied.")
    static final class ListRules extends BaseCommand.Client {
        @Override
        protected ExitCode run(ClusterClient client) {
            List<RuleStatus> rules = client.read(stub -> stub.getConfig(GetConfigRequest.getDefaultInstance()))
                    .getRulesList();
            Printer printer = program().printer();
            printer.print(() -> ProtoJson.array(rules), () -> RulesView.list(rules, printer.colours()));
            return ExitCode.DONE;
        }
    }

    /** {@code drover rules add}. */
    @Command(
            name = "add",
            description = {
                "Adds a rule, or replaces the rule with that name.",
                "By default, a rule is a preference: it is followed where possible when a VM is"
                        + " placed, and causes no migrations. With --enforced, VMs are migrated to satisfy the"
                        + " rule, and a VM stays off if starting it would violate the rule."
                        + " Enforced rules that contradict each other are rejected."
            })
    static final class Add extends WriteCommand {
        @Parameters(
                index = "0",
                paramLabel = "RULE",
                description = "Name of the rule: up to 63 letters, digits, '.', '_' or '-'.")
        private String name = "";

        @Parameters(
                index = "1",
                paramLabel = "KIND",
                converter = Choices.RuleKind.class,
                completionCandidates = Choices.RuleKinds.class,
                description = "together (affinity): keep the VMs on the same host; separate (anti-affinity): keep"
                        + " them on different hosts.")
        private AffinityKind kind = AffinityKind.AFFINITY_KIND_UNSPECIFIED;

        @Parameters(index = "2..*", arity = "2..*", paramLabel = "VM", description = "Names of the VMs, at least two.")
        private List<String> vms = List.of();

        @Option(names = "--enforced", description = "Make the rule mandatory instead of a preference.")
        private boolean enforced;

        @Option(
                names = "--by",
                paramLabel = "SCOPE",
                converter = Choices.Scope.class,
                completionCandidates = Choices.Scopes.class,
                description = "The fault domain that the rule applies to: host, rack or site. Default: host.")
        private RuleScope scope = RuleScope.RULE_SCOPE_UNSPECIFIED;

        @Override
        protected ExitCode run(ClusterClient client) {
            AffinityRule rule = AffinityRule.newBuilder()
                    .setName(name)
                    .setKind(kind)
                    .addAllVms(vms)
                    .setEnforced(enforced)
                    .setScope(scope)
                    .build();
            ExitCode code = carryOutChange(
                    client,
                    "add rule " + name + ": " + RulesView.text(rule),
                    (stub, context) -> stub.addRule(AddRuleRequest.newBuilder()
                            .setContext(context)
                            .setRule(rule)
                            .build()),
                    AddRuleResponse::getEffectsList);
            warnOfStrangers(client);
            warnOfBrokenRules(client);
            return code;
        }

        /** Tells of rules for these VMs that the cluster cannot make hold. */
        private void warnOfBrokenRules(ClusterClient client) {
            client.read(stub -> stub.getConfig(GetConfigRequest.getDefaultInstance())).getRulesList().stream()
                    .filter(each ->
                            each.getRule().getEnforced() && !each.getWhy().isEmpty())
                    .filter(each -> vms.stream()
                            .anyMatch(vm -> NameMatch.of(vm, each.getRule().getVmsList())
                                    .isPresent()))
                    .forEach(each -> program()
                            .note("rule " + each.getRule().getName() + " is violated: " + each.getWhere()
                                    + "\n  why:   " + each.getWhy()
                                    + "\n  to do: fix the cause, or remove the rule: drover rules remove "
                                    + each.getRule().getName()));
        }

        private void warnOfStrangers(ClusterClient client) {
            List<String> known =
                    client.status().getVmsList().stream().map(VmStatus::getName).toList();
            List<String> strangers =
                    vms.stream().filter(vm -> NameMatch.of(vm, known).isEmpty()).toList();
            if (!strangers.isEmpty()) {
                program()
                        .note("the cluster has no VM " + String.join(", ", strangers)
                                + " yet; the rule applies to it once it is added");
            }
        }
    }

    /** {@code drover rules remove}. */
    @Command(name = "remove", description = "Removes a rule. Its VMs stay where they are.")
    static final class Remove extends WriteCommand {
        @Parameters(paramLabel = "RULE", description = "Name of the rule.")
        private String name = "";

        @Override
        protected ExitCode run(ClusterClient client) {
            return carryOutChange(
                    client,
                    "remove rule " + name + "; its VMs stay where they are",
                    (stub, context) -> stub.removeRule(RemoveRuleRequest.newBuilder()
                            .setContext(context)
                            .setName(name)
                            .build()),
                    RemoveRuleResponse::getEffectsList);
        }
    }
}
