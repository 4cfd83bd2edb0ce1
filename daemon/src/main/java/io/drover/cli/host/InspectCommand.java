package io.drover.cli.host;

import io.drover.cli.command.InspectionRequest;
import io.drover.cli.command.RootCommand;
import io.drover.cli.output.Inspected;
import io.drover.cli.output.InspectionJson;
import io.drover.cli.output.InspectionPage;
import io.drover.cli.output.InspectionView;
import io.drover.cli.output.PluginLine;
import io.drover.model.inspection.Acceptances;
import io.drover.model.inspection.EstateVerdict;
import io.drover.shell.CommandException;
import io.drover.shell.Durations;
import io.drover.shell.ExitCode;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

/** {@code drover inspect}. */
@Command(
        name = "inspect",
        description = {
            "Says whether Hyper-V hosts could be drained and rebooted now, without any installation."
                    + " It only reads, and needs no agent.",
            "Also reads the other nodes of each host's Windows cluster, and the partners of its replicas."
                    + " Logs in with Kerberos as the current user, unless you give other credentials.",
            "Exit code 0: healthy; 1: there is a problem, or something was not checked; 4: the Windows cluster does"
                    + " not answer; 6: no host could be read."
        })
public final class InspectCommand implements Callable<Integer> {
    @ParentCommand
    private @Nullable RootCommand program;

    @Parameters(
            paramLabel = "HOST",
            arity = "0..*",
            description =
                    "The fully qualified name of a host, whose WinRM listens on port 5985 or 5986. For another port, write HOST:PORT with HTTPS, or http://HOST:PORT.")
    private List<String> hosts = List.of();

    @Option(names = "--html", paramLabel = "FILE", description = "Also save the report as one self-contained page.")
    private Optional<Path> page = Optional.empty();

    @Option(
            names = PluginLine.OPTION,
            description =
                    "Print one line, and exit as a monitoring plugin does. 0: OK; 1: WARNING; 2: CRITICAL; 3: UNKNOWN.")
    private boolean isPlugin;

    @Mixin
    private AcceptOptions accepted = new AcceptOptions();

    @Option(names = "--record", paramLabel = "FILE", description = "Also save the hosts' answers, in anonymised form.")
    private Optional<Path> record = Optional.empty();

    @Option(names = "--replay", paramLabel = "FILE", description = "Inspect such a recording instead of hosts.")
    private Optional<Path> replay = Optional.empty();

    @Option(
            names = "--limit",
            paramLabel = "DURATION",
            converter = Durations.class,
            description = "How long to read all hosts. What has not answered by then is listed as not checked."
                    + " Default: 1m.")
    private Duration limit = Duration.ofMinutes(1);

    @Mixin
    private LoginOptions login = new LoginOptions();

    private RootCommand program() {
        return Objects.requireNonNull(program);
    }

    /** Returns the exit code, which for a monitoring plugin is no {@link ExitCode}. */
    @Override
    public Integer call() {
        if (replay.isPresent() ? !hosts.isEmpty() || record.isPresent() : hosts.isEmpty()) {
            throw usage("name at least one host, or give --replay without hosts and --record");
        }
        if (isPlugin && !program().printer().forPeople()) {
            throw usage("give either " + PluginLine.OPTION + " or --output");
        }
        Acceptances acceptances = accepted.read();
        Inspected inspected = replay.map(file -> replayed(file, acceptances)).orElseGet(() -> read(acceptances));
        InspectionView view =
                new InspectionView(inspected, program().surroundings().zone());
        if (isPlugin) {
            // A failure to save takes the place of the line.
            page.ifPresent(file -> save(file, view));
            return PluginLine.of(view).print(program().surroundings().out());
        }
        program()
                .printer()
                .print(
                        () -> InspectionJson.of(inspected),
                        () -> view.lines(program().colours()));
        page.ifPresent(file -> save(file, view));
        return exitCode(inspected.report().verdict()).number();
    }

    private static ExitCode exitCode(EstateVerdict verdict) {
        return switch (verdict) {
            case HEALTHY -> ExitCode.DONE;
            case INCOMPLETE, DEGRADED -> ExitCode.FAILED;
            case NO_CLUSTER -> ExitCode.NO_COORDINATOR;
            case UNREACHABLE -> ExitCode.UNREACHABLE;
        };
    }

    private Inspected read(Acceptances acceptances) {
        InspectionRequest request =
                new InspectionRequest(hosts, login.read(program().surroundings()), limit, record);
        try (HostProgress progress = new HostProgress(program())) {
            return RootCommand.hostServices()
                    .inspect(request, acceptances, isPlugin ? InspectionRequest.Progress.NONE : progress);
        } catch (IllegalArgumentException e) {
            throw usage(String.valueOf(e.getMessage()));
        } catch (IOException e) {
            throw failure(ExitCode.FAILED, "the recording " + record.orElseThrow() + " cannot be written", e);
        }
    }

    private static Inspected replayed(Path file, Acceptances acceptances) {
        try {
            return RootCommand.hostServices().replay(file, acceptances);
        } catch (IOException e) {
            throw failure(ExitCode.USAGE, "the recording " + file + " cannot be read", e);
        }
    }

    private static void save(Path file, InspectionView view) {
        try {
            Files.writeString(file, InspectionPage.of(view));
        } catch (IOException e) {
            throw failure(ExitCode.FAILED, "the page " + file + " cannot be written", e);
        }
    }

    private static CommandException usage(String what) {
        return CommandException.of(ExitCode.USAGE, what, "", "drover inspect --help");
    }

    static CommandException failure(ExitCode code, String what, IOException cause) {
        String why = cause instanceof NoSuchFileException
                ? "there is no such file or folder"
                : cause instanceof AccessDeniedException ? "access is denied" : String.valueOf(cause.getMessage());
        return CommandException.of(code, what, why);
    }
}
