package io.drover.cli;

import io.drover.cli.cluster.BackupCommand;
import io.drover.cli.cluster.CertsCommand;
import io.drover.cli.cluster.ClusterCommand;
import io.drover.cli.cluster.ConfigCommand;
import io.drover.cli.cluster.FailoverCommand;
import io.drover.cli.cluster.IntegrationCommand;
import io.drover.cli.cluster.OpCommand;
import io.drover.cli.cluster.PageCommand;
import io.drover.cli.cluster.QuorumCommand;
import io.drover.cli.cluster.RestoreCommand;
import io.drover.cli.cluster.UpgradeCommand;
import io.drover.cli.command.RootCommand;
import io.drover.cli.host.HostCommand;
import io.drover.cli.host.InspectCommand;
import io.drover.cli.node.NodeCommand;
import io.drover.cli.placement.BalanceCommand;
import io.drover.cli.placement.CapacityCommand;
import io.drover.cli.placement.RackCommand;
import io.drover.cli.placement.RulesCommand;
import io.drover.cli.service.AgentCommand;
import io.drover.cli.service.LocalCommand;
import io.drover.cli.service.ServiceCommand;
import io.drover.cli.service.WatchdogCommand;
import io.drover.cli.service.WitnessCommand;
import io.drover.cli.service.ZooKeeperCommand;
import io.drover.cli.status.EventsCommand;
import io.drover.cli.status.IncidentCommand;
import io.drover.cli.status.NotifyCommand;
import io.drover.cli.status.StatusCommand;
import io.drover.cli.status.SupportBundleCommand;
import io.drover.cli.status.UptimeCommand;
import io.drover.cli.status.ValidateCommand;
import io.drover.cli.update.RollingUpdateCommand;
import io.drover.cli.vm.ReplicaCommand;
import io.drover.cli.vm.VmCommand;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Loads commands on demand, because reading all their annotations takes longer than most of them run. */
final class CommandTree {
    private CommandTree() {}

    /** Builds a parser for the command that the arguments name, and no more than that needs. */
    static CommandLine of(CommandLine root, String... args) {
        Map<String, Supplier<Object>> commands = commands();
        List<String> words = afterOptions(root.getCommandSpec(), List.of(args));
        String first = words.isEmpty() ? "" : words.get(0);
        if (List.of(args).equals(List.of("--version")) || List.of(args).equals(List.of("-V"))) {
            return root;
        } else if (words.isEmpty()) {
            commands.forEach((name, command) -> root.addSubcommand(name, outline(command.get())));
        } else if (commands.containsKey(first) && !first.equals("completion")) {
            root.addSubcommand(first, narrowed(commands.get(first).get(), words.size() > 1 ? words.get(1) : ""));
        } else {
            return whole(root.getCommand());
        }
        return root;
    }

    /** Skips the global options at the beginning, as far as they are written in the usual ways. */
    private static List<String> afterOptions(CommandSpec root, List<String> args) {
        int next = 0;
        while (next < args.size()) {
            String[] parts = args.get(next).split("=", 2);
            OptionSpec option = root.optionsMap().get(parts[0]);
            // The help lists all commands, even if one follows.
            if (option == null || (option.usageHelp() && next + 1 < args.size())) {
                break;
            }
            next += parts.length > 1 || option.arity().max() == 0 ? 1 : 2;
        }
        return args.subList(Math.min(next, args.size()), args.size());
    }

    /** Returns as much of a command as the list in the help shows. */
    private static CommandSpec outline(Object command) {
        Command annotation = command.getClass().getAnnotation(Command.class);
        CommandSpec outline = CommandSpec.create().name(annotation.name());
        outline.usageMessage().description(annotation.description()).hidden(annotation.hidden());
        return outline;
    }

    /** Returns a group of commands with only the one that is named, if it is no command itself. */
    private static Object narrowed(Object group, String name) {
        Command annotation = group.getClass().getAnnotation(Command.class);
        for (Class<?> command : annotation.subcommands()) {
            if (!(group instanceof Callable)
                    && command.getAnnotation(Command.class).name().equals(name)) {
                return CommandSpec.wrapWithoutInspection(group)
                        .name(annotation.name())
                        .addSubcommand(name, new CommandLine(command));
            }
        }
        return complete(group);
    }

    /** The web UI calls nodes hosts, so their commands are available under both words. */
    private static CommandLine complete(Object group) {
        CommandLine parser = new CommandLine(group);
        if (group instanceof HostCommand) {
            for (Class<?> command :
                    NodeCommand.class.getAnnotation(Command.class).subcommands()) {
                parser.addSubcommand(new CommandLine(command));
            }
        }
        return parser;
    }

    /** Builds a parser for all commands. */
    static CommandLine whole(RootCommand program) {
        CommandLine root = new CommandLine(program);
        commands().forEach((name, command) -> root.addSubcommand(name, complete(command.get())));
        return root;
    }

    private static Map<String, Supplier<Object>> commands() {
        Map<String, Supplier<Object>> commands = new LinkedHashMap<>();
        commands.put("status", StatusCommand::new);
        commands.put("inspect", InspectCommand::new);
        commands.put("web-ui", PageCommand::new);
        commands.put("cluster", ClusterCommand::new);
        commands.put("node", NodeCommand::new);
        commands.put("vm", VmCommand::new);
        commands.put("replica", ReplicaCommand::new);
        commands.put("balance", BalanceCommand::new);
        commands.put("capacity", CapacityCommand::new);
        commands.put("validate", ValidateCommand::new);
        commands.put("rolling-update", RollingUpdateCommand::new);
        commands.put("op", OpCommand::new);
        commands.put("quorum", QuorumCommand::new);
        commands.put("rules", RulesCommand::new);
        commands.put("rack", RackCommand::new);
        commands.put("config", ConfigCommand::new);
        commands.put("certs", CertsCommand::new);
        commands.put("host", HostCommand::new);
        commands.put("failover", FailoverCommand::new);

        commands.put("events", EventsCommand::new);
        commands.put("incident", IncidentCommand::new);
        commands.put("uptime", UptimeCommand::new);
        commands.put("support-bundle", SupportBundleCommand::new);
        commands.put("integration", IntegrationCommand::new);
        commands.put("notify", NotifyCommand::new);
        commands.put("backup", BackupCommand::new);
        commands.put("restore", RestoreCommand::new);
        commands.put("upgrade", UpgradeCommand::new);
        commands.put("service", ServiceCommand::new);
        commands.put("local", LocalCommand::new);
        commands.put("completion", CompletionCommand::new);
        commands.put("agent", AgentCommand::new);
        commands.put("witness", WitnessCommand::new);
        commands.put("guard", WatchdogCommand::new);
        commands.put("zookeeper", ZooKeeperCommand::new);
        return commands;
    }
}
