package io.drover.cli.host;

import io.drover.cli.command.BaseCommand;
import io.drover.cli.command.HostServices;
import io.drover.cli.command.Lookup;
import io.drover.cli.command.RequiredPath;
import io.drover.cli.command.RootCommand;
import io.drover.cli.output.HostTables;
import io.drover.cli.output.Printer;
import io.drover.client.ClusterClient;
import io.drover.platform.json.ProtoJson;
import io.drover.proto.v1.GetStatusResponse;
import io.drover.proto.v1.HostFinding;
import io.drover.proto.v1.HostFindingState;
import io.drover.proto.v1.HostRequest;
import io.drover.proto.v1.HostState;
import io.drover.proto.v1.HostStates;
import io.drover.proto.v1.HostVerification;
import io.drover.proto.v1.SmokeTestRequest;
import io.drover.proto.v1.SmokeTestResult;
import io.drover.proto.v1.SmokeTestStep;
import io.drover.proto.v1.VerificationServiceGrpc;
import io.drover.proto.v1.VerifyHostsRequest;
import io.drover.shell.CommandException;
import io.drover.shell.ExitCode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code drover host}. */
@Command(
        name = "host",
        description = {
            "Configures and verifies Hyper-V hosts, and runs test failovers.",
            "Every 'drover node' command also works here, such as 'drover host list'."
        },
        subcommands = {
            HostCommand.Settings.class,
            HostCommand.Setup.class,
            HostCommand.Verify.class,
            HostCommand.SmokeTest.class,
            HostTestFailoverCommand.class
        })
public final class HostCommand {
    /** A command about the hosts' live migration settings. */
    abstract static class OfSettings extends BaseCommand {
        @Mixin
        HostOptions.Access access = new HostOptions.Access();

        @Mixin
        HostOptions.Wanted wanted = new HostOptions.Wanted();
    }

    /** {@code drover host settings}. */
    @Command(
            name = "settings",
            description = {
                "Shows the live migration settings of hosts, and where they differ from the" + " configuration.",
                "Exit code 1: a setting differs, or a host does not answer."
            })
    static final class Settings extends OfSettings {
        @Override
        protected ExitCode run() {
            HostRequest request = HostOptions.request(program(), access, wanted);
            HostStates states =
                    HostOptions.checked(() -> RootCommand.hostServices().settings(request));
            Printer printer = program().printer();
            printer.print(
                    () -> ProtoJson.array(states.getHostsList()), () -> HostTables.settings(states, printer.colours()));
            boolean isAsWanted = states.getHostsList().stream()
                    .allMatch(each -> each.getProblem().isEmpty() && each.getDifferencesCount() == 0);
            return isAsWanted ? ExitCode.DONE : ExitCode.FAILED;
        }
    }

    /** {@code drover host setup}. */
    @Command(
            name = "setup",
            description = {
                "Enables live migration on hosts and applies the configured settings: authentication,"
                        + " performance, limits, networks, and no automatic start of clustered VMs.",
                "Safe to run again: only settings that differ are changed, and each change is verified.",
                "A domain administrator must configure Kerberos constrained delegation."
                        + " --delegation-script prints the PowerShell commands for that.",
                "Exit code 1: a host was unreachable, rejected a setting, or did not keep the new value."
            })
    static final class Setup extends OfSettings {
        @Option(names = "--dry-run", description = "Show what would be changed, without changing anything.")
        private boolean dryRun;

        @Option(
                names = "--delegation-script",
                description = "Only print a PowerShell script that configures constrained delegation between these"
                        + " hosts. A domain administrator must run the script.")
        private boolean isForScript;

        @Option(
                names = "--file-server",
                paramLabel = "NAME",
                description = "With --delegation-script: the fully qualified name of an SMB file server that"
                        + " stores VMs. May be repeated.")
        private List<String> fileServers = new ArrayList<>();

        @Override
        protected ExitCode run() {
            if (isForScript) {
                String script = HostOptions.checked(
                        () -> RootCommand.hostServices().delegationScript(access.hosts(), fileServers));
                program().surroundings().out().print(script);
                program().surroundings().out().flush();
                return ExitCode.DONE;
            }
            if (!fileServers.isEmpty()) {
                throw CommandException.of(
                        ExitCode.USAGE, "--file-server needs --delegation-script", "", "drover host setup --help");
            }
            HostRequest request = HostOptions.request(program(), access, wanted);
            if (dryRun || program().asks()) {
                HostStates now =
                        HostOptions.checked(() -> RootCommand.hostServices().settings(request));
                if (dryRun) {
                    print(now);
                    program().note("nothing was changed; run it without --dry-run to apply the changes");
                    return verdict(now);
                }
                HostTables.changes(now, program().colours()).forEach(program()::note);
                boolean isThereAnything = now.getHostsList().stream().anyMatch(each -> each.getDifferencesCount() > 0);
                if (isThereAnything && !confirmed()) {
                    return ExitCode.FAILED;
                }
            }
            HostStates done =
                    HostOptions.checked(() -> RootCommand.hostServices().setUp(request));
            print(done);
            return verdict(done);
        }

        private void print(HostStates states) {
            Printer printer = program().printer();
            printer.print(
                    () -> ProtoJson.array(states.getHostsList()), () -> HostTables.changes(states, printer.colours()));
        }

        private static ExitCode verdict(HostStates states) {
            return states.getHostsList().stream().map(HostState::getProblem).allMatch(String::isEmpty)
                    ? ExitCode.DONE
                    : ExitCode.FAILED;
        }
    }

    /** {@code drover host verify}. */
    @Command(
            name = "verify",
            description = {
                "Checks what would block live migration, on each host and between each pair of hosts.",
                "Nothing is changed. One VM of each source host is checked against each destination"
                        + " host, which tests delegation, name resolution, ports and storage.",
                "If you specify neither hosts nor --config, each agent checks its own host under its"
                        + " service account. While Drover has no VM of its own, a node of a Windows cluster"
                        + " needs only that cluster's answer.",
                "Exit code 3: a problem would block live migration."
            })
    static final class Verify extends OfSettings {
        private static final Duration THROUGH_AGENTS = Duration.ofMinutes(12);

        @Option(names = "--all", description = "Also show the checks that passed.")
        private boolean isAll;

        @Option(
                names = "--node",
                paramLabel = "NODE",
                description = "Have the agents check only this node, and migrations to and from it.")
        private String node = "";

        @Option(
                names = "--own-vms",
                description = "Check live migration on nodes of a Windows cluster although Drover has no VM of its own"
                        + " yet.")
        private boolean isForOwnVms;

        @Override
        protected ExitCode run() {
            HostVerification verification = access.isGiven() ? directly() : throughAgents();
            Printer printer = program().printer();
            printer.print(
                    () -> ProtoJson.array(verification.getFindingsList()),
                    () -> HostTables.findings(verification, isAll, printer.colours()));
            return verification.getFindingsList().stream()
                            .map(HostFinding::getState)
                            .anyMatch(each -> each == HostFindingState.HOST_FINDING_STATE_BLOCKED)
                    ? ExitCode.REFUSED
                    : ExitCode.DONE;
        }

        private HostVerification directly() {
            if (!node.isEmpty()) {
                throw CommandException.of(
                        ExitCode.USAGE,
                        "--node cannot be combined with host names or --config",
                        "",
                        "drover host verify --help");
            }
            HostRequest request = HostOptions.request(program(), access, wanted);
            return HostOptions.checked(() -> RootCommand.hostServices().verify(request));
        }

        private HostVerification throughAgents() {
            try (ClusterClient client = program().client()) {
                GetStatusResponse status = client.status();
                String only = node.isEmpty() ? "" : Lookup.node(status, node).getName();
                Optional<HostVerification> ofRoles =
                        isForOwnVms ? Optional.empty() : RolesOnlyVerification.of(status, only);
                if (ofRoles.isPresent()) {
                    program()
                            .note(
                                    "Drover has no VM of its own, so its live migration was not checked; --own-vms checks it");
                    return ofRoles.get();
                }
                VerifyHostsRequest request = VerifyHostsRequest.newBuilder()
                        .setNode(only)
                        .addAllVms(Lookup.added(status))
                        .build();
                HostVerification found = client.write(
                        stub -> VerificationServiceGrpc.newBlockingStub(stub.getChannel())
                                .withDeadline(stub.getCallOptions().getDeadline())
                                .verifyHosts(request),
                        THROUGH_AGENTS);
                if (found.getFindingsCount() == 0) {
                    throw CommandException.of(
                            ExitCode.USAGE,
                            "nothing was verified",
                            "no matching node is a Hyper-V host",
                            "drover validate");
                }
                return found;
            }
        }
    }

    /** {@code drover host smoke-test}. */
    @Command(
            name = "smoke-test",
            description = {
                "Sends a host every query that an agent uses, and records the answers in anonymised form.",
                "The test is read-only unless you specify --change-settings or --self-test."
                        + " docs/install.md describes the complete test and its script.",
                "Without --config, it connects and logs in as 'drover inspect' does, also on port 5985.",
                "Exit code 1: the host returned an answer that an agent cannot use."
            })
    static final class SmokeTest extends BaseCommand {
        @Mixin
        private HostOptions.Access access = new HostOptions.Access();

        @Mixin
        private LoginOptions login = new LoginOptions();

        @Option(
                names = "--output-folder",
                required = true,
                paramLabel = "FOLDER",
                description = "The folder for records.jsonl. If that file exists, the new records are appended.")
        private @Nullable Path folder;

        @Option(
                names = "--change-settings",
                description = "Also change the limit on simultaneous migrations, verify the change, and restore"
                        + " the original value.")
        private boolean changesSettings;

        @Option(
                names = "--self-test",
                paramLabel = "PART",
                description = "Used by Test-DroverHost.ps1 -SelfTest to run one part of the self-test: CONFIGURE,"
                        + " HOST, AGENT, CLEANUP or REPORT. The --config file of a real cluster is rejected.")
        private HostServices.@Nullable SelfTestPart part;

        @Override
        protected ExitCode run() {
            if (login.isGiven() && !access.form().getConfig().isEmpty()) {
                throw CommandException.of(
                        ExitCode.USAGE,
                        "--config has its own login, so give no other",
                        "",
                        "drover host smoke-test --help");
            }
            return part == null ? smokeTest() : selfTest(part);
        }

        private ExitCode selfTest(HostServices.SelfTestPart wanted) {
            String config = access.form().getConfig();
            if (config.isEmpty() || !access.hosts().isEmpty() || changesSettings) {
                throw CommandException.of(
                        ExitCode.USAGE,
                        "--self-test needs --config, and cannot be combined with host names or --change-settings",
                        "",
                        "Test-DroverHost.ps1 -SelfTest");
            }
            return HostOptions.checked(() -> {
                try {
                    return RootCommand.hostServices()
                                    .selfTest(
                                            wanted,
                                            Path.of(config),
                                            RequiredPath.of(folder),
                                            program().surroundings().out()::println)
                            ? ExitCode.DONE
                            : ExitCode.FAILED;
                } catch (IOException e) {
                    throw notRecorded(e);
                }
            });
        }

        private ExitCode smokeTest() {
            SmokeTestRequest request = SmokeTestRequest.newBuilder()
                    .setAccess(access.form())
                    .setOutputFolder(
                            RequiredPath.of(folder).toAbsolutePath().normalize().toString())
                    .setChangeSettings(changesSettings)
                    .build();
            Printer printer = program().printer();
            SmokeTestResult result = HostOptions.checked(() -> test(request, printer));
            printer.print(() -> ProtoJson.tree(result), List::of);
            if (!result.getRecords().isEmpty()) {
                program().note("records in " + result.getRecords());
            }
            return result.getStepsList().stream().allMatch(SmokeTestStep::getPassed) ? ExitCode.DONE : ExitCode.FAILED;
        }

        private SmokeTestResult test(SmokeTestRequest request, Printer printer) {
            try {
                return RootCommand.hostServices()
                        .smokeTest(request, login.read(program().surroundings()), step -> {
                            if (printer.forPeople()) {
                                program().surroundings().out().println(HostTables.step(step, printer.colours()));
                            }
                        });
            } catch (IOException e) {
                throw notRecorded(e);
            }
        }

        private static CommandException notRecorded(IOException cause) {
            return CommandException.of(
                    ExitCode.FAILED,
                    "the answers cannot be recorded",
                    String.valueOf(cause.getMessage()),
                    "specify a writable folder with --output-folder");
        }
    }
}
