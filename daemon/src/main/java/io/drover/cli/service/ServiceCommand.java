package io.drover.cli.service;

import io.drover.cli.command.AgentFile;
import io.drover.cli.command.BaseCommand;
import io.drover.cli.command.RequiredPath;
import io.drover.cli.output.Printer;
import io.drover.cli.output.StatusView;
import io.drover.cli.setup.ServiceRegistration;
import io.drover.cli.setup.WindowsService;
import io.drover.cli.setup.WindowsService.ProcrunValue;
import io.drover.client.ClusterClient;
import io.drover.config.ConfigFile;
import io.drover.platform.json.ProtoJson;
import io.drover.proto.v1.GetStatusResponse;
import io.drover.shell.CommandException;
import io.drover.shell.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code drover service}. */
@Command(
        name = "service",
        description = "Manages the agent's service on Windows.",
        subcommands = {ServiceCommand.Install.class, ServiceCommand.Status.class})
public final class ServiceCommand {
    /** {@code drover service install}. */
    @Command(
            name = "install",
            description = {
                "Installs or updates the drover-agent service, without starting it."
                        + " The service is set to restart after any failure.",
                "Install-Drover.ps1 calls this, and then sets the service's account."
            })
    static final class Install extends BaseCommand {
        private static final String NOT_INSTALLED = "the service is not installed";

        @Option(
                names = "--config",
                required = true,
                paramLabel = "FILE",
                description = "The agent's configuration file.")
        private @Nullable Path config;

        @Option(
                names = "--java-home",
                paramLabel = "FOLDER",
                description =
                        "The Java installation for the service. Default: the installation that runs this command.")
        private Path javaHome = Path.of(System.getProperty("java.home"));

        @Option(names = "--dry-run", description = "Show the installation commands without running them.")
        private boolean dryRun;

        @Override
        protected ExitCode run() {
            WindowsService service = service();
            try {
                boolean exists =
                        execute(List.of("sc.exe", "query", WindowsService.NAME)).isEmpty();
                List<List<String>> commands = service.commands(exists);
                List<ProcrunValue> values = service.values();
                if (dryRun) {
                    Stream.concat(commands.stream(), Stream.of(WindowsService.RESTART_AFTER_EXIT))
                            .forEach(command -> program().surroundings().out().println(String.join(" ", command)));
                    program().surroundings().out().println("Command line: " + service.commandLine());
                    values.forEach(value -> program()
                            .surroundings()
                            .out()
                            .println((value.key() + " " + value.name()).strip() + ": " + value.value()));
                    return ExitCode.DONE;
                }
                Files.createDirectories(service.logs());
                for (List<String> command : commands) {
                    Optional<String> failure = execute(command);
                    if (failure.isPresent()) {
                        throw CommandException.of(
                                ExitCode.FAILED,
                                "the service is not fully installed",
                                failure.get(),
                                "run this as an administrator");
                    }
                }
                ServiceRegistration.store(service.commandLine(), values);
                execute(WindowsService.RESTART_AFTER_EXIT)
                        .ifPresent(why -> program().note("warning: the service restarts only after a crash: " + why));
                program().note("the service " + WindowsService.NAME + " is " + (exists ? "updated" : "installed"));
                return ExitCode.DONE;
            } catch (IllegalArgumentException e) {
                throw CommandException.of(
                        ExitCode.USAGE, NOT_INSTALLED, String.valueOf(e.getMessage()), "choose another path");
            } catch (IOException e) {
                throw CommandException.of(ExitCode.FAILED, NOT_INSTALLED, e.toString(), "run this as an administrator");
            }
        }

        private WindowsService service() {
            Path file = AgentFile.read(RequiredPath.of(config)).file().toAbsolutePath();
            WindowsService service = new WindowsService(
                    Path.of(System.getProperty("java.class.path")).toAbsolutePath(),
                    javaHome.toAbsolutePath(),
                    System.getProperty("drover.jvm.flags", ""),
                    file,
                    Path.of(program().surroundings().variable("ProgramData").orElse("C:\\ProgramData"), "Drover"),
                    ConfigFile.read(file).isWitness());
            if (service.flags().isEmpty() || !Files.exists(service.procrun())) {
                throw CommandException.of(
                        ExitCode.USAGE,
                        NOT_INSTALLED,
                        "this is not the Windows package",
                        "on Windows: run bin\\drover.cmd of the unpacked zip",
                        "on Linux: systemctl enable drover-agent");
            } else if (!Files.exists(service.jvm())) {
                throw CommandException.of(
                        ExitCode.USAGE,
                        NOT_INSTALLED,
                        "there is no " + service.jvm(),
                        "specify a 64-bit Java installation with --java-home");
            }
            return service;
        }

        /** Runs a program, and describes its failure, if any. */
        private static Optional<String> execute(List<String> command) throws IOException {
            Process process =
                    new ProcessBuilder(command).redirectErrorStream(true).start();
            process.getOutputStream().close();
            String output = process.inputReader().readAllAsString().strip();
            int code = process.onExit().join().exitValue();
            return code == 0
                    ? Optional.empty()
                    : Optional.of(command.get(0) + " " + command.get(1) + " exited with " + code + ": " + output);
        }
    }

    /** {@code drover service status}. */
    @Command(
            name = "status",
            description = "Shows the nodes as this host's agent sees them. It uses the agent's own keys, so an upgrade"
                    + " works under any administrator's account.")
    static final class Status extends BaseCommand {
        @Option(
                names = "--config",
                required = true,
                paramLabel = "FILE",
                description = "The agent's configuration file.")
        private @Nullable Path config;

        @Override
        protected ExitCode run() {
            AgentFile file = AgentFile.read(RequiredPath.of(config));
            try (ClusterClient client =
                    program().client(file.agent(program().surroundings().clock()))) {
                GetStatusResponse status = client.status();
                Printer printer = program().printer();
                printer.print(() -> ProtoJson.tree(status), () -> new StatusView(status, printer.colours()).nodes());
                return ExitCode.DONE;
            }
        }
    }
}
