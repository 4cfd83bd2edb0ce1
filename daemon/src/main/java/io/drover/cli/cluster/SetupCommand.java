package io.drover.cli.cluster;

import io.drover.cli.command.AgentFile;
import io.drover.cli.command.BaseCommand;
import io.drover.cli.command.Quiet;
import io.drover.cli.command.RequiredPath;
import io.drover.cli.command.RootCommand;
import io.drover.cli.output.Quantities;
import io.drover.cli.output.StatusView;
import io.drover.cli.setup.AgentStarter;
import io.drover.cli.setup.ConfigText;
import io.drover.cli.setup.HostDiscovery;
import io.drover.cli.setup.NewHost;
import io.drover.client.AgentList;
import io.drover.client.ClusterClient;
import io.drover.client.ClusterPoller;
import io.drover.config.ConfigFile;
import io.drover.model.text.Summaries;
import io.drover.platform.json.ProtoJson;
import io.drover.proto.v1.ClusterHealth;
import io.drover.proto.v1.GetStatusResponse;
import io.drover.proto.v1.JoinResponse;
import io.drover.proto.v1.NodeState;
import io.drover.shell.CommandException;
import io.drover.shell.Durations;
import io.drover.shell.ExitCode;
import io.drover.shell.Surroundings;
import io.drover.tls.AuthorityNames;
import io.drover.tls.CertifiedKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * Turns this host into a node. Everything that can be checked is checked before a token is used up. On a host that is
 * that node already, it only sees to it that the node is up.
 */
abstract class SetupCommand extends BaseCommand {
    /** Long enough for a host to reboot. */
    private static final Duration REPLACE_AFTER = Duration.ofMinutes(15);

    @Option(
            names = "--address",
            paramLabel = "HOST",
            description = "The name or address that other hosts use to reach this host."
                    + " Default: the host's name, or its only address.")
    private @Nullable String address;

    @Option(
            names = "--hypervisor",
            paramLabel = "KIND",
            description = "hyperv, qemu or sim. Default: the one that is installed.")
    private @Nullable String hypervisor;

    @Option(
            names = "--ports",
            split = ",",
            paramLabel = "PORT",
            description = "Five ports, in this order: gRPC, HTTP, ZooKeeper client, ZooKeeper quorum and"
                    + " ZooKeeper election. Default: 7443,7480,2181,2888,3888.")
    private List<Integer> ports = List.of(7443, 7480, 2181, 2888, 3888);

    @Option(
            names = "--config",
            paramLabel = "FILE",
            description = "The configuration file to write. Default: the installed package's configuration"
                    + " file, or .drover/agent.yaml in the home folder.")
    private @Nullable Path config;

    @Option(
            names = "--data",
            paramLabel = "DIR",
            description = "The data folder. Default: the installed package's data folder, or .drover/data in"
                    + " the home folder.")
    private @Nullable Path data;

    @Option(names = "--no-start", description = "Write the files, but do not start the agent.")
    private boolean noStart;

    @Option(
            names = "--dry-run",
            description =
                    "Check this host and show the configuration that would be written, without changing anything.")
    private boolean dryRun;

    @Option(
            names = "--start-timeout",
            paramLabel = "DURATION",
            converter = Durations.class,
            description = "How long to wait until the node is up. Default: 2m.")
    private Duration startTimeout = Duration.ofMinutes(2);

    /** Obtains this host's place in the cluster, and the cluster's keys. */
    abstract JoinResponse admit(NewHost host);

    /** Returns what is known of that place without asking the cluster. */
    JoinResponse preview(NewHost host) {
        return JoinResponse.newBuilder()
                .setCluster("CLUSTER")
                .setNode("NODE")
                .setServerId(1)
                .setReplaceAfter(Quantities.toProto(REPLACE_AFTER))
                .addServers(host.server().toBuilder().setId(1))
                .build();
    }

    /** Returns whether the node that this host is already is the one that the command asks for. */
    abstract boolean isMeant(AgentFile existing);

    /** Tells how to go on, once the node is up. */
    void whatNext(ClusterClient client, GetStatusResponse status) {
        program().note("to add a host: drover node token NAME");
        program().note("to make the hosts' VMs highly available: drover vm add --all");
    }

    boolean isWitness() {
        return false;
    }

    @Override
    protected final ExitCode run() {
        Surroundings surroundings = program().surroundings();
        Quiet.libraries(surroundings);
        try {
            NewHost host = describe(new HostDiscovery(surroundings));
            if (Files.isRegularFile(host.config())
                    && Files.exists(host.tls().authority())
                    && isMeant(AgentFile.read(host.config()))) {
                return goOn(host);
            }
            host.check();
            String draft = ConfigText.of(host, preview(host));
            validate(draft);
            if (dryRun) {
                surroundings.out().print(draft);
                program().note("nothing was changed; without --dry-run this is written to " + host.config());
                return ExitCode.DONE;
            }
            program().note(plan(host));
            return !program().asks() || confirmed() ? install(host) : ExitCode.FAILED;
        } catch (IOException e) {
            throw CommandException.of(
                    ExitCode.FAILED,
                    "this host is not set up",
                    e.toString(),
                    "check the permissions, or specify other paths with --config and --data");
        }
    }

    private String plan(NewHost host) {
        return "this host can become a node, at " + host.address() + ". This will:"
                + "\n  - write " + host.config() + ", and keep keys and data in " + host.data()
                + (noStart ? "" : "\n  - start the agent, which listens on the ports " + Summaries.all(host.ports()))
                + "\n  - leave every VM as it is";
    }

    private ExitCode install(NewHost host) throws IOException {
        JoinResponse place = admit(host);
        host.install(place);
        program()
                .note("wrote " + host.config() + ", and the keys in "
                        + host.tls().path());
        if (!AuthorityNames.covers(CertifiedKey.read(host.tls().authority()).certificate(), host.address())) {
            program()
                    .warn("the cluster's certificate authority is not permitted to certify " + host.address()
                            + ", so browsers and Prometheus will reject this host's certificate; configure your"
                            + " own certificate with page.certificate");
        }
        program().note(host.pointClient(program().surroundings().folder().resolve(AgentList.OWN_FILE)));
        Optional<String> started = noStart ? Optional.empty() : AgentStarter.start(host.config());
        program()
                .note(started.orElse("install the service, or run: drover " + (isWitness() ? "witness" : "agent")
                        + " --config " + host.config()));
        if (started.isPresent()) {
            awaitNode(host);
        }
        return ExitCode.DONE;
    }

    private ExitCode goOn(NewHost host) throws IOException {
        program().note("this host is already set up, so " + host.config() + " was not changed");
        if (dryRun || noStart) {
            return ExitCode.DONE;
        }
        if (!AgentStarter.isRunning(AgentFile.read(host.config()).content().address())) {
            AgentStarter.start(host.config()).ifPresent(program()::note);
        }
        awaitNode(host);
        return ExitCode.DONE;
    }

    private NewHost describe(HostDiscovery found) throws IOException {
        Optional<String> kind = isWitness()
                ? Optional.empty()
                : Optional.of(hypervisor == null ? found.hypervisor() : hypervisor.toLowerCase(Locale.ROOT));
        return new NewHost(
                address == null ? HostDiscovery.address() : address,
                ports,
                kind,
                RequiredPath.of(config == null ? found.config(isWitness()) : config),
                RequiredPath.of(data == null ? found.data() : data));
    }

    private static void validate(String text) throws IOException {
        Path draft = Files.createTempFile("drover", ".yaml");
        try {
            RootCommand.services().readAgent(Files.writeString(draft, text));
        } catch (IllegalArgumentException e) {
            String why = String.valueOf(e.getMessage()).replaceAll(Pattern.quote(draft.toString()) + "[:\\d]* ", "");
            throw CommandException.of(ExitCode.USAGE, "this host is not set up", why, "correct the options");
        } finally {
            Files.delete(draft);
        }
    }

    private void awaitNode(NewHost host) {
        String node = ConfigFile.read(host.config()).node().value();
        AgentFile file = AgentFile.read(host.config());
        // The agent issues its certificate as it starts, so each attempt reads the keys anew.
        Supplier<GetStatusResponse> status = () -> {
            try (ClusterClient client =
                    program().client(file.agent(program().surroundings().clock()))) {
                return client.status();
            }
        };
        GetStatusResponse up =
                new ClusterPoller("node " + node, status, startTimeout, () -> {}).until(now -> notUp(now, node));
        program()
                .printer()
                .print(
                        () -> ProtoJson.tree(up),
                        () -> new StatusView(up, program().colours()).lines());
        try (ClusterClient client =
                program().client(file.agent(program().surroundings().clock()))) {
            whatNext(client, up);
        }
    }

    private static Optional<String> notUp(GetStatusResponse status, String name) {
        boolean isUp = status.getNodesList().stream()
                .anyMatch(node -> node.getName().equals(name)
                        && (node.getState() == NodeState.NODE_STATE_UP
                                || node.getState() == NodeState.NODE_STATE_PAUSED)
                        && node.getClosedForCount() == 0);
        return isUp && status.getHealth() != ClusterHealth.CLUSTER_HEALTH_NO_COORDINATOR
                ? Optional.empty()
                : Optional.of("the node is not up; " + String.join("; ", status.getProblemsList()));
    }
}
