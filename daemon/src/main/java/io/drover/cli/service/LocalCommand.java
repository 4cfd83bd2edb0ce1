package io.drover.cli.service;

import io.drover.cli.command.BaseCommand;
import io.drover.cli.command.Quiet;
import io.drover.cli.command.RootCommand;
import io.drover.cli.command.SettingArguments;
import io.drover.cli.output.Printer;
import io.drover.cli.output.StatusView;
import io.drover.cli.output.Table;
import io.drover.client.AgentAddress;
import io.drover.client.AgentList;
import io.drover.local.LocalCluster;
import io.drover.local.LocalHypervisor;
import io.drover.local.LocalTeardown;
import io.drover.local.LocalUpdates;
import io.drover.platform.json.ProtoJson;
import io.drover.shell.CommandException;
import io.drover.shell.Durations;
import io.drover.shell.ExitCode;
import io.drover.shell.Sizes;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** {@code drover local}. */
@Command(
        name = "local",
        description = "Runs a trial cluster on this machine. Each node is a separate process.",
        subcommands = {LocalCommand.Up.class, LocalCommand.Down.class, LocalCommand.Status.class})
public final class LocalCommand {
    /** {@code drover local up}. */
    @Command(
            name = "up",
            description = {
                "Starts a local cluster, and waits until it has quorum and its VMs are running.",
                "Exit code 2: a port is in use or an option is invalid; 3: a local cluster is" + " already running."
            })
    static final class Up extends BaseCommand {
        private static final long DEFAULT_GUEST_MEMORY = 64L << 20;
        private static final int GREATEST_GUESTS = 1000;

        /** Three or more nodes keep a majority without a witness. */
        private static final int WITNESSED_NODES = 2;

        private static final int LEAST_PORT = 1024;
        private static final int GREATEST_BASE_PORT = 65_000;

        @Option(names = "--nodes", paramLabel = "N", description = "Number of nodes, 1 to 9. Default: 3.")
        private int nodes = 3;

        @Option(
                names = "--witness",
                description = "Also start a witness, so that a two-host cluster survives the failure of either host."
                        + " Requires --nodes 2.")
        private boolean witness;

        @Option(names = "--tls", description = "Require mutual TLS, as an installed cluster does.")
        private boolean tls;

        @Option(
                names = "--hypervisor",
                paramLabel = "KIND",
                description = "qemu: real VMs; sim: simulated VMs; hyperv-emulated: Hyper-V hosts emulated by"
                        + " drover-sim, with VMs of 1 GiB. Default: qemu.")
        private String hypervisor = "qemu";

        @Option(
                names = "--locale",
                paramLabel = "TAG",
                description = "Language of emulated Hyper-V hosts: en-US or ja-JP. Default: en-US.")
        private @Nullable String locale;

        @Option(names = "--vms", paramLabel = "K", description = "The number of VMs to create and start. Default: 0.")
        private int guests;

        @Option(
                names = "--vm-memory",
                paramLabel = "SIZE",
                converter = Sizes.class,
                description = "Memory of each VM. Default: 64MiB.")
        private Long guestMemory = DEFAULT_GUEST_MEMORY;

        @Option(
                names = "--windows-cluster",
                description = "The emulated Hyper-V hosts form a Windows failover cluster, which has a witness of its"
                        + " own. Requires --hypervisor hyperv-emulated.")
        private boolean windowsCluster;

        @Option(
                names = "--roles",
                paramLabel = "K",
                description = "The number of running VMs that are roles of that Windows cluster. Default: 0.")
        private int roles;

        @Option(
                names = "--update-command",
                paramLabel = "COMMAND",
                description = "The shell command with which a rolling update updates a host, with the host's name in"
                        + " DROVER_NODE. Exit code 194 asks for a reboot. Default: no rolling updates.")
        private @Nullable String updateCommand;

        @Option(
                names = "--reboot-command",
                paramLabel = "COMMAND",
                description = "The shell command that then reboots the host. It runs on this machine, so it must only"
                        + " imitate a reboot. Required with --update-command.")
        private @Nullable String rebootCommand;

        @Option(
                names = "--check-command",
                paramLabel = "COMMAND",
                description = "The shell command that lists a host's pending updates. A host is skipped if it prints"
                        + " 'Pending updates: 0'. Default: no host is skipped.")
        private @Nullable String checkCommand;

        @Option(
                names = "--set",
                paramLabel = "NAME=VALUE",
                description = "A cluster setting, as for 'drover config set'. It is applied before any VM is added."
                        + " May be repeated.")
        private List<String> assignments = new ArrayList<>();

        @Option(
                names = "--directory",
                paramLabel = "DIR",
                description = "The folder for the cluster's files. Default: .drover/local in the home folder.")
        private @Nullable Path directory;

        @Option(
                names = "--base-port",
                paramLabel = "PORT",
                description = "Node N uses PORT+N for gRPC, PORT+100+N for the web UI, and ports from PORT+200+N"
                        + " for ZooKeeper. 0 selects any free ports. Default: 7100.")
        private int basePort = 7100;

        @Option(
                names = "--start-timeout",
                paramLabel = "DURATION",
                converter = Durations.class,
                description = "How long to wait for the cluster to start, and then again for its VMs. Default: 2m.")
        private Duration startTimeout = Duration.ofMinutes(2);

        @Override
        protected ExitCode run() {
            check();
            Quiet.libraries(program().surroundings());
            LocalCluster.Wish wish = new LocalCluster.Wish(
                    Optional.ofNullable(directory),
                    nodes,
                    witness,
                    tls,
                    LocalHypervisor.of(hypervisor).orElseThrow(),
                    Optional.ofNullable(locale),
                    basePort,
                    guests,
                    guestMemory,
                    windowsCluster ? OptionalInt.of(roles) : OptionalInt.empty(),
                    updates(),
                    settings(),
                    startTimeout);
            LocalCluster.Up up = new LocalCluster(program().surroundings(), program()::note)
                    .up(wish, (folder, name) -> RootCommand.services().prepareGuest(folder, name));
            Printer printer = program().printer();
            printer.print(() -> tree(up), () -> new StatusView(up.status(), printer.colours()).lines());
            sayHowToGoOn(up);
            return ExitCode.DONE;
        }

        private void check() {
            require(nodes >= 1 && nodes <= LocalCluster.Wish.GREATEST_NODES, "--nodes", nodes, "1 to 9");
            require(!witness || nodes == WITNESSED_NODES, "--nodes", nodes + " with --witness", "--nodes 2");
            require(guests >= 0 && guests <= GREATEST_GUESTS, "--vms", guests, "0 to " + GREATEST_GUESTS);
            require(
                    LocalHypervisor.of(hypervisor).isPresent(),
                    "--hypervisor",
                    hypervisor,
                    "qemu, sim or hyperv-emulated");
            require(
                    !windowsCluster || LocalHypervisor.of(hypervisor).equals(Optional.of(LocalHypervisor.HYPERV)),
                    "--hypervisor",
                    hypervisor + " with --windows-cluster",
                    "hyperv-emulated");
            require(roles >= 0 && roles <= GREATEST_GUESTS, "--roles", roles, "0 to " + GREATEST_GUESTS);
            require(windowsCluster || roles == 0, "--roles", roles, "--windows-cluster too");
            require(
                    basePort == 0 || (basePort >= LEAST_PORT && basePort <= GREATEST_BASE_PORT),
                    "--base-port",
                    basePort,
                    "0, or " + LEAST_PORT + " to " + GREATEST_BASE_PORT);
        }

        private Optional<LocalUpdates> updates() {
            if (updateCommand != null && rebootCommand != null) {
                return Optional.of(new LocalUpdates(updateCommand, rebootCommand, Optional.ofNullable(checkCommand)));
            }
            require(updateCommand == null, "--reboot-command", "missing", "a command, with --update-command");
            require(rebootCommand == null, "--update-command", "missing", "a command, with --reboot-command");
            require(checkCommand == null, "--update-command", "missing", "a command, with --check-command");
            return Optional.empty();
        }

        private Map<String, String> settings() {
            Map<String, String> values = SettingArguments.of(assignments);
            try {
                RootCommand.services().checkSettings(values);
            } catch (IllegalArgumentException e) {
                throw CommandException.of(
                        ExitCode.USAGE,
                        "--set: " + e.getMessage(),
                        "nothing was started",
                        "see: drover local up --help");
            }
            return values;
        }

        private static void require(boolean right, String option, Object value, String expected) {
            if (!right) {
                throw CommandException.of(
                        ExitCode.USAGE,
                        option + ": " + value + " (expected: " + expected + ")",
                        "nothing was started",
                        "see: drover local up --help");
            }
        }

        private static ObjectNode tree(LocalCluster.Up up) {
            ObjectNode tree = JsonNodeFactory.instance.objectNode();
            tree.put("directory", up.directory().toString());
            ArrayNode agents = tree.putArray("agents");
            up.agents().agents().forEach(agent -> agents.add(agent.toString()));
            ArrayNode pages = tree.putArray("pages");
            up.pages().forEach(pages::add);
            tree.set("status", ProtoJson.tree(up.status()));
            return tree;
        }

        private void sayHowToGoOn(LocalCluster.Up up) {
            program()
                    .note("show the status: drover status --watch   or   "
                            + up.pages().get(0));
            program().note("drain a host: drover node drain node1 --wait");
            program().note("stop the cluster: drover local down");
            Path own = program().surroundings().folder().resolve(AgentList.OWN_FILE);
            boolean named =
                    program().surroundings().variable(AgentList.AGENTS_VARIABLE).isPresent()
                            || program()
                                    .surroundings()
                                    .variable(AgentList.FILE_VARIABLE)
                                    .isPresent();
            if (named || Files.exists(own)) {
                String agents = up.agents().agents().stream()
                        .map(AgentAddress::toString)
                        .collect(Collectors.joining(","));
                program()
                        .note(
                                "note: your configured list of agents takes precedence; to use this cluster, add --agents "
                                        + agents);
            }
        }
    }

    /** {@code drover local down}. */
    @Command(
            name = "down",
            description = "Turns off the local cluster's VMs, stops its processes, and removes its folder.")
    static final class Down extends BaseCommand {
        @Option(
                names = "--directory",
                paramLabel = "DIR",
                description = "The cluster's folder. Default: the folder of the most recent local cluster.")
        private @Nullable Path directory;

        @Option(names = "--keep", description = "Keep the folder, including the logs and the cluster database.")
        private boolean keep;

        @Override
        protected ExitCode run() {
            Quiet.libraries(program().surroundings());
            LocalTeardown cluster =
                    new LocalTeardown(Optional.ofNullable(directory), program().surroundings(), program()::note);
            if (!cluster.exists()) {
                program().note("there is no local cluster in " + cluster.directory() + "; nothing to do");
                return ExitCode.DONE;
            }
            cluster.down(keep);
            program().note(keep ? "kept: " + cluster.directory() : "removed: " + cluster.directory());
            return ExitCode.DONE;
        }
    }

    /** {@code drover local status}. */
    @Command(
            name = "status",
            description = {
                "Shows the processes of the local cluster.",
                "Exit code 0: all processes are running; 1: a process has exited, or there is" + " no local cluster."
            })
    static final class Status extends BaseCommand {
        @Option(
                names = "--directory",
                paramLabel = "DIR",
                description = "The cluster's folder. Default: the folder of the most recent local cluster.")
        private @Nullable Path directory;

        @Override
        protected ExitCode run() {
            LocalTeardown cluster =
                    new LocalTeardown(Optional.ofNullable(directory), program().surroundings(), program()::note);
            List<LocalTeardown.Agent> agents = cluster.agents();
            Printer printer = program().printer();
            printer.print(() -> tree(agents), () -> table(agents, printer.colours()));
            if (agents.isEmpty()) {
                program().note("there is no local cluster in " + cluster.directory() + "; start one: drover local up");
            }
            boolean all = !agents.isEmpty() && agents.stream().allMatch(LocalTeardown.Agent::alive);
            return all ? ExitCode.DONE : ExitCode.FAILED;
        }

        private static List<String> table(List<LocalTeardown.Agent> agents, boolean colours) {
            Table table = new Table()
                    .column("NODE")
                    .column("AGENT")
                    .numbers("PROCESS")
                    .column("LOG");
            agents.forEach(agent ->
                    table.row(agent.node(), agent.alive() ? "runs" : "gone", Long.toString(agent.pid()), agent.log()));
            return table.lines(colours);
        }

        private static ArrayNode tree(List<LocalTeardown.Agent> agents) {
            ArrayNode tree = JsonNodeFactory.instance.arrayNode();
            agents.forEach(agent -> tree.addObject()
                    .put("node", agent.node())
                    .put("pid", agent.pid())
                    .put("alive", agent.alive())
                    .put("log", agent.log().toString()));
            return tree;
        }
    }
}
