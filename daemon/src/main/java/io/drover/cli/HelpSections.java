package io.drover.cli;

import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Help.Column;
import picocli.CommandLine.Help.TextTable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.UsageMessageSpec;

/** Adds command groups and examples to the help. Loaded only when help is shown, so other commands do not pay for it. */
final class HelpSections {
    private static final int NAME_WIDTH = 18;

    private record Group(String heading, List<String> commands) {}

    private static final List<Group> GROUPS = List.of(
            new Group(
                    "Monitoring and troubleshooting",
                    List.of(
                            "status",
                            "web-ui",
                            "events",
                            "incident",
                            "uptime",
                            "validate",
                            "inspect",
                            "support-bundle")),
            new Group("Hosts and VMs", List.of("node", "host", "vm", "op")),
            new Group("Placement", List.of("balance", "capacity", "rules", "rack")),
            new Group(
                    "Maintenance and recovery",
                    List.of("rolling-update", "failover", "quorum", "replica", "backup", "restore", "upgrade")),
            new Group("Setup", List.of("cluster", "config", "certs", "integration", "notify", "local", "completion")),
            new Group(
                    "Internal commands, used by the installer and the services",
                    List.of("service", "agent", "witness", "guard", "zookeeper")));

    private static final List<String> OVERVIEW_EXAMPLES = List.of(
            "drover status",
            "drover vm add --all --dry-run",
            "drover vm migrate sql1 --to hv2 --wait",
            "drover node drain hv1 --wait",
            "drover node resume hv1 --failback immediate --wait",
            "drover node drain --help");

    /** Each example appears in the help of its command, and of the parent command. */
    private static final List<String> EXAMPLES = List.of(
            "drover status --watch",
            "drover web-ui --role viewer",
            "drover events --since 2h --severity warning",
            "drover events --vm sql1 --follow",
            "drover incident --list --since 7d",
            "drover uptime sql1 --since 30d",
            "drover validate sql1 web1",
            "drover inspect hv1.corp.example --html report.html",
            "drover inspect hv1.corp.example --accept not_an_owner:sql1 --nagios",
            "drover inspect --replay answers.jsonl",
            "drover support-bundle support.zip --config agent.yaml",
            "drover node drain hv1 --dry-run",
            "drover node drain hv1 --wait --reason \"firmware update\"",
            "drover node resume hv1 --failback immediate --wait",
            "drover node confirm-dead hv1 --reason \"power cables removed\"",
            "drover node token hv4",
            "drover node join TOKEN",
            "drover node evict hv1",
            "drover node replace hv1 --with hv4",
            "drover node leave --for-good --config agent.yaml",
            "drover host verify --node hv1",
            "drover host test-failover hv1 hv2",
            "drover vm add --all --dry-run",
            "drover vm add sql1 --priority high",
            "drover vm set sql1 priority=high startAfter=dc1",
            "drover vm set sql1 protection=migration-only",
            "drover vm start sql1 --wait",
            "drover vm stop \"test*\" --wait",
            "drover vm migrate sql1 --to hv2 --wait",
            "drover vm explain sql1",
            "drover vm repair sql1 --dry-run",
            "drover replica failover --node hv1 --dry-run",
            "drover replica failover dc1 sql1 --wait",
            "drover replica test --node hv1 --wait",
            "drover op list --running",
            "drover balance --dry-run",
            "drover rules add controllers separate dc1 dc2 --enforced",
            "drover rack set rack1 hv1 hv2 --site north",
            "drover rolling-update start --dry-run",
            "drover rolling-update start --at \"sat 02:00\" --until 4h",
            "drover rolling-update run --command ./update-host --nodes hv1,hv2",
            "drover failover suspend --for 2h --reason \"storage maintenance\"",
            "drover failover suspend --for 1h --tolerate 5m --reason \"switch firmware\"",
            "drover backup prod.backup",
            "drover restore prod.backup --dry-run",
            "drover cluster create prod --hosts hv2,hv3",
            "drover cluster stop --deadline 5m",
            "drover config get lease.toleratedInterruption",
            "drover config set placement.spareHosts=1",
            "drover certs issue alice --role operator",
            "drover integration set bmc hv1 url=hv1-bmc user=drover --ask password",
            "drover integration set email ops server=mail from=hv@corp to=ops@corp",
            "drover integration set webhook teams --ask url",
            "drover integration set domain corp.example administrators=HV-Admins",
            "drover notify test agent.yaml",
            "drover local up --hypervisor hyperv-emulated --vms 6");

    private HelpSections() {}

    /** Extends the help of one command. Call it just before the help is rendered. */
    static void install(CommandLine command) {
        UsageMessageSpec usage = command.getCommandSpec().usageMessage();
        List<String> examples = examples(command.getCommandSpec());
        if (!examples.isEmpty()) {
            usage.footerHeading("%nExamples:%n");
            usage.footer(examples.stream().map(line -> "  " + line).toArray(String[]::new));
        }
        if (command.getParent() == null) {
            usage.commandListHeading("");
            usage.sectionMap().put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, HelpSections::groupedCommands);
        }
    }

    /** Returns the example command lines for a command, which may have none. */
    static List<String> examples(CommandSpec command) {
        if (command.parent() == null) {
            return OVERVIEW_EXAMPLES;
        }
        String prefix = command.qualifiedName() + " ";
        return EXAMPLES.stream().filter(line -> line.startsWith(prefix)).toList();
    }

    private static String groupedCommands(Help help) {
        int width = help.commandSpec().usageMessage().width();
        StringBuilder text = new StringBuilder();
        for (Group group : GROUPS) {
            TextTable table = TextTable.forColumns(
                    help.colorScheme(),
                    new Column(NAME_WIDTH, 2, Column.Overflow.SPAN),
                    new Column(width - NAME_WIDTH, 0, Column.Overflow.WRAP));
            for (String name : group.commands()) {
                CommandLine command = help.commandSpec().subcommands().get(name);
                if (command != null) {
                    table.addRowValues(name, firstSentence(command.getCommandSpec()));
                }
            }
            text.append(help.createHeading("%n%s:%n", group.heading())).append(table);
        }
        return text.toString();
    }

    private static String firstSentence(CommandSpec command) {
        String description = command.usageMessage().description()[0];
        int end = description.indexOf(". ");
        return end < 0 ? description : description.substring(0, end + 1);
    }
}
