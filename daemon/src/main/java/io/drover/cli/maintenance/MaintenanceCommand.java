package io.drover.cli.maintenance;

import io.drover.api.maintenance.ClusterSnapshots;
import io.drover.api.maintenance.Interruption;
import io.drover.cli.client.ClusterClient;
import io.drover.cli.command.BaseCommand;
import io.drover.cli.command.RootCommand;
import io.drover.cli.command.WriteCommand;
import io.drover.cli.output.MaintenanceView;
import io.drover.cli.output.Printer;
import io.drover.cli.output.Quantities;
import io.drover.cli.shell.CommandException;
import io.drover.cli.shell.ExitCode;
import io.drover.cli.shell.Surroundings;
import io.drover.model.NodeId;
import io.drover.model.maintenance.Maintenance;
import io.drover.model.problem.FaultKind;
import io.drover.model.text.NameMatch;
import io.drover.model.text.NearMiss;
import io.drover.platform.messages.FaultMessages;
import io.drover.platform.messages.MaintenanceCodec;
import io.drover.proto.v1.GetConfigResponse;
import io.drover.proto.v1.GetStatusResponse;
import io.drover.proto.v1.MaintenanceRecord;
import io.drover.proto.v1.ResumeMaintenanceRequest;
import io.drover.proto.v1.ResumeMaintenanceResponse;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code drover maintenance}. The cluster keeps the progress; it leads the run itself, or this process does. */
@Command(
        name = "maintenance",
        description = "Works on one host after the other: drains it, runs a command, waits for it and takes it back.",
        subcommands = {
            MaintenanceStartCommand.class,
            MaintenanceCommand.Begin.class,
            MaintenanceCommand.Status.class,
            MaintenanceCommand.Pause.class,
            MaintenanceCommand.Resume.class,
            MaintenanceCommand.Cancel.class,
            MaintenanceDismissCommand.class
        })
public final class MaintenanceCommand {

    /** A command that changes the record of the run. */
    abstract static class Change extends WriteCommand {

        /** Returns the record of a run that has not ended. */
        final MaintenanceRecord unfinished(ClusterClient client) {
            MaintenanceRecord run = MaintenanceCalls.read(client);
            if (run.getPendingCount() == 0) {
                throw CommandException.of(
                        ExitCode.REFUSED,
                        "nothing was changed",
                        "no maintenance run is under way",
                        "drover maintenance status");
            }
            return run;
        }

        final ExitCode interrupt(ClusterClient client, Interruption interruption) {
            return store(client, interruption.effect(), interruption.next())
                    .orElseGet(() -> Status.show(program(), client));
        }

        /** Shows the change, asks, and stores it. Returns the exit code if the command ends here. */
        final Optional<ExitCode> store(ClusterClient client, String title, MaintenanceRecord next) {
            MaintenanceRecord run =
                    next.toBuilder().setRevision(next.getRevision() + 1).build();
            if (isDryRun()) {
                new MaintenanceCalls(this, client).store(run, true);
                return Optional.of(dryRun(title, run));
            }
            program().note(title);
            if (program().asks() && !confirmed()) {
                return Optional.of(ExitCode.FAILED);
            }
            new MaintenanceCalls(this, client).store(run, false);
            return Optional.empty();
        }
    }

    /** {@code drover maintenance run}. */
    @Command(
            name = "run",
            description = {
                "Begins a run with your own command, and leads it from this terminal until it ends or is paused.",
                "A host whose command fails stays drained. Exit code 1: a host failed, or the run has not ended.",
                "--dry-run tries each host's drain. Exit code 3: a VM would stay."
            })
    static final class Begin extends Change {

        @Mixin
        private MaintenanceOptions work = new MaintenanceOptions();

        @Option(
                names = "--nodes",
                split = ",",
                paramLabel = "NODE",
                description = "The hosts, in this order. Default: all that are up.")
        private List<String> nodes = List.of();

        @Override
        protected ExitCode run(ClusterClient client) {
            MaintenanceRunner run = new MaintenanceRunner(this, client, work);
            MaintenanceRecord last = MaintenanceCalls.read(client);
            if (last.getPendingCount() > 0) {
                throw CommandException.of(
                        ExitCode.REFUSED,
                        "no maintenance run was begun",
                        "the last one has " + Quantities.count(last.getPendingCount(), "host") + " left",
                        "go on with it: drover maintenance resume --command C",
                        "or end it: drover maintenance cancel");
            }
            List<String> hosts = hosts(client.status());
            Maintenance first = MaintenanceCodec.fromProto(last)
                    .followedBy(hosts.stream().map(NodeId::new).toList())
                    .ledBy(run.name());
            List<String> obstacles = isDryRun() ? run.obstacles(first.pending()) : List.of();
            obstacles.forEach(program()::note);
            ExitCode code = store(
                            client,
                            "work on " + String.join(", ", hosts) + ", one after the other",
                            MaintenanceCodec.toProto(first))
                    .orElseGet(() -> run.proceed(first));
            return obstacles.isEmpty() ? code : ExitCode.REFUSED;
        }

        private List<String> hosts(GetStatusResponse status) {
            List<String> up = ClusterSnapshots.of(status).hostsInService().stream()
                    .map(NodeId::value)
                    .toList();
            if (up.size() < 2) {
                throw CommandException.of(
                        ExitCode.REFUSED,
                        "no maintenance run was begun",
                        "fewer than two hosts are up, so VMs have nowhere to go",
                        "drover status");
            }
            return nodes.isEmpty()
                    ? up
                    : nodes.stream()
                            .map(node -> NameMatch.ofNode(node, up)
                                    .orElseThrow(() -> CommandException.of(
                                            ExitCode.USAGE,
                                            "no maintenance run was begun",
                                            "there is no host '" + node + "' that is up" + NearMiss.hint(node, up),
                                            "drover node list")))
                            .distinct()
                            .toList();
        }
    }

    /** {@code drover maintenance resume}. */
    @Command(
            name = "resume",
            description =
                    "Goes on with a run, from any machine. Without --command, the cluster leads it. A command that was interrupted runs again.")
    static final class Resume extends Change {

        @Mixin
        private MaintenanceOptions work = new MaintenanceOptions();

        @Option(names = "--force", description = "Take the run over from a process that may still live.")
        private boolean force;

        @Override
        protected ExitCode run(ClusterClient client) {
            if (!work.hasCommand()) {
                return byCluster(client);
            }
            MaintenanceRecord last = unfinished(client);
            if (!last.getRunner().isEmpty() && !force && !isStopped(client)) {
                throw CommandException.of(
                        ExitCode.REFUSED,
                        "nothing was changed",
                        "the run belongs to " + last.getRunner(),
                        "if that process has ended, add --force");
            }
            MaintenanceRunner run = new MaintenanceRunner(this, client, work);
            Maintenance rest = MaintenanceCodec.fromProto(last).ledBy(run.name());
            return store(
                            client,
                            "go on with " + String.join(", ", last.getPendingList()),
                            MaintenanceCodec.toProto(rest))
                    .orElseGet(() -> run.proceed(rest));
        }

        private static boolean isStopped(ClusterClient client) {
            return FaultMessages.problems(client.status())
                    .anyMatch(problem -> problem.kind() == FaultKind.MAINTENANCE_STOPPED);
        }

        private ExitCode byCluster(ClusterClient client) {
            ResumeMaintenanceRequest.Builder request =
                    ResumeMaintenanceRequest.newBuilder().setForce(force);
            return carryOutChange(
                    client,
                    "have the cluster go on with the run",
                    (stub, context) ->
                            stub.resumeMaintenance(request.setContext(context).build()),
                    ResumeMaintenanceResponse::getEffectsList);
        }
    }

    /** {@code drover maintenance pause}. */
    @Command(name = "pause", description = "Makes the run stop once its current host is back.")
    static final class Pause extends Change {

        @Override
        protected ExitCode run(ClusterClient client) {
            return interrupt(client, Interruption.pause(unfinished(client)));
        }
    }

    /** {@code drover maintenance cancel}. */
    @Command(
            name = "cancel",
            description = "Ends the run. Its host returns to service, unless a command has begun there.")
    static final class Cancel extends Change {

        @Override
        protected ExitCode run(ClusterClient client) {
            return interrupt(client, Interruption.cancel(unfinished(client)));
        }
    }

    /** {@code drover maintenance status}. */
    @Command(name = "status", description = "Shows the current or last run, and when each host was last updated.")
    static final class Status extends BaseCommand.Client {

        @Override
        protected ExitCode run(ClusterClient client) {
            return show(program(), client);
        }

        static ExitCode show(RootCommand program, ClusterClient client) {
            GetConfigResponse config = MaintenanceCalls.config(client);
            Surroundings here = program.surroundings();
            Printer printer = program.printer();
            MaintenanceView view = new MaintenanceView(config, here.clock().instant(), here.zone());
            printer.print(view::tree, () -> view.lines(printer.colours()));
            return ExitCode.DONE;
        }
    }
}
