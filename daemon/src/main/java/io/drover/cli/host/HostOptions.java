package io.drover.cli.host;

import io.drover.cli.command.Lookup;
import io.drover.cli.command.RootCommand;
import io.drover.client.ClusterClient;
import io.drover.proto.v1.HostAccess;
import io.drover.proto.v1.HostRequest;
import io.drover.proto.v1.WantedHostSettings;
import io.drover.shell.CommandException;
import io.drover.shell.ExitCode;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Options and helpers shared by the Hyper-V host commands. */
final class HostOptions {
    private HostOptions() {}

    /** Runs the work and reports invalid arguments as a usage error. */
    static <T> T checked(Supplier<T> work) {
        try {
            return work.get();
        } catch (IllegalArgumentException e) {
            throw CommandException.of(ExitCode.USAGE, String.valueOf(e.getMessage()), "", "nothing was changed");
        }
    }

    /** Selects the hosts. */
    static final class Access {
        @Parameters(
                paramLabel = "HOST",
                arity = "0..*",
                description = "The fully qualified name of a host. Add :PORT if WinRM does not listen on port 5986."
                        + " Default: the host in the --config file.")
        private List<String> hosts = List.of();

        @Option(
                names = "--config",
                paramLabel = "FILE",
                description = "An agent's configuration file, which defines how to connect to hosts and which"
                        + " settings they should have (hypervisor.liveMigration)."
                        + " Default: connect with Kerberos as the current user.")
        private @Nullable Path config;

        List<String> hosts() {
            return hosts;
        }

        boolean isGiven() {
            return !hosts.isEmpty() || config != null;
        }

        HostAccess form() {
            return HostAccess.newBuilder()
                    .setConfig(
                            config == null
                                    ? ""
                                    : config.toAbsolutePath().normalize().toString())
                    .addAllHosts(hosts)
                    .build();
        }
    }

    /** The desired host settings. */
    static final class Wanted {
        @Option(
                names = "--authentication",
                paramLabel = "PROTOCOL",
                description = "How hosts authenticate migrations: kerberos or credssp. Default: kerberos.")
        private String authentication = "";

        @Option(
                names = "--performance",
                paramLabel = "OPTION",
                description = "How memory is transferred: compression, tcpip or smb. Default: compression.")
        private String performance = "";

        @Option(
                names = "--migrations",
                paramLabel = "N",
                description = "Simultaneous live migrations, 1 to 64. Default: 2.")
        private int migrations;

        @Option(
                names = "--storage-migrations",
                paramLabel = "N",
                description = "Simultaneous storage migrations, 1 to 64. Default: 2.")
        private int storageMigrations;

        @Option(
                names = "--network",
                paramLabel = "SUBNET[=PRIORITY]",
                description = "A network for incoming live migrations, such as 10.20.0.0/24=1."
                        + " The lowest priority number is preferred. May be repeated."
                        + " Networks that you do not list are removed. Default: keep the host's networks.")
        private List<String> networks = List.of();

        @Option(
                names = "--no-vms",
                description = "Skip the automatic start actions of clustered VMs."
                        + " No agent is contacted for the list of VMs.")
        private boolean isWithoutVms;

        WantedHostSettings form() {
            return WantedHostSettings.newBuilder()
                    .setAuthentication(authentication)
                    .setPerformance(performance)
                    .setMigrations(checked("--migrations", migrations))
                    .setStorageMigrations(checked("--storage-migrations", storageMigrations))
                    .addAllNetworks(networks)
                    .build();
        }

        private static int checked(String option, int value) {
            if (value < 0) {
                throw CommandException.of(
                        ExitCode.USAGE, option + ": " + value + " (expected: 1 to 64)", "", "nothing was changed");
            }
            return value;
        }
    }

    /** Builds the request, including the cluster's VMs if an agent can list them. */
    static HostRequest request(RootCommand program, Access access, Wanted wanted) {
        HostRequest.Builder request =
                HostRequest.newBuilder().setAccess(access.form()).setWanted(wanted.form());
        if (!wanted.isWithoutVms) {
            try (ClusterClient client = program.client()) {
                request.addAllVms(Lookup.added(client.status()));
            } catch (CommandException e) {
                program.note("the automatic start actions of VMs are skipped, because no agent provided the list"
                        + " of clustered VMs: " + e.getMessage());
            }
        }
        return request.build();
    }
}
