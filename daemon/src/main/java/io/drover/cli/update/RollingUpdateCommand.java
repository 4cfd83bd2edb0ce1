package io.drover.cli.update;

import io.drover.cli.command.BaseCommand;
import io.drover.cli.command.RootCommand;
import io.drover.cli.command.WriteCommand;
import io.drover.cli.output.Printer;
import io.drover.cli.output.Quantities;
import io.drover.cli.output.RollingUpdateView;
import io.drover.client.ClusterClient;
import io.drover.model.NodeId;
import io.drover.model.problem.FaultKind;
import io.drover.model.problem.WindowsFaults;
import io.drover.model.text.NameMatch;
import io.drover.model.text.NearMiss;
import io.drover.model.update.RollingUpdate;
import io.drover.platform.messages.FaultMessages;
import io.drover.platform.messages.RollingUpdateCodec;
import io.drover.platform.update.Interruption;
import io.drover.proto.v1.GetConfigResponse;
import io.drover.proto.v1.GetStatusResponse;
import io.drover.proto.v1.MaintenanceRecord;
import io.drover.proto.v1.NodeState;
import io.drover.proto.v1.NodeStatus;
import io.drover.proto.v1.ResumeMaintenanceRequest;
import io.drover.proto.v1.ResumeMaintenanceResponse;
import io.drover.shell.CommandException;
import io.drover.shell.ExitCode;
import io.drover.shell.Surroundings;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code drover rolling-update}. The cluster keeps the progress; it leads the run itself, or this process does. */
@Command(
        name = "rolling-update",
        description = "Starts and manages rolling updates of the hosts."
                + " A rolling update drains, updates, reboots and resumes one host at a time."
                + " To put a single host into maintenance mode, use 'drover node drain'.",
        subcommands = {
            RollingUpdateStartCommand.class,
            RollingUpdateCommand.Begin.class,
            RollingUpdateCommand.Status.class,
            RollingUpdateCommand.Pause.class,
            RollingUpdateCommand.Resume.class,
            RollingUpdateCommand.Cancel.class,
            RollingUpdateDismissCommand.class
        })
public final class RollingUpdateCommand {

    /** A command that changes the record of the run. */
    abstract static class Change extends WriteCommand {

        /** Returns the record of a run that has not ended. */
        final MaintenanceRecord unfinished(ClusterClient client) {
            MaintenanceRecord run = RollingUpdateCalls.read(client);
            if (run.getPendingCount() == 0) {
                throw CommandException.of(
                        ExitCode.REFUSED,
                        "nothing was changed",
                        "no rolling update is in progress",
                        "drover rolling-update status");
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
                new RollingUpdateCalls(this, client).store(run, true);
                return Optional.of(dryRun(title, run));
            }
            program().note(title);
            if (program().asks() && !confirmed()) {
                return Optional.of(ExitCode.FAILED);
            }
            new RollingUpdateCalls(this, client).store(run, false);
            return Optional.empty();
        }
    }

    /** {@code drover rolling-update run}. */
    @Command(
            name = "run",
            description = {
                "Runs a rolling update from this terminal, with your own update command."
                        + " Keep the terminal open until the rolling update ends or is paused.",
                "If the update command fails for a host, that host stays in maintenance mode."
                        + " Exit code 1: a host's update failed, or the rolling update is unfinished.",
                "--dry-run checks whether each host can be drained, and exits with code 3 if a VM" + " cannot be moved."
            })
    static final class Begin extends Change {

        @Mixin
        private RollingUpdateOptions work = new RollingUpdateOptions();

        @Option(
                names = "--nodes",
                split = ",",
                paramLabel = "NODE",
                description =
                        "The hosts to update, in this order. Default: all hosts that are up, unproven ones first and empty ones last.")
        private List<String> nodes = List.of();

        @Override
        protected ExitCode run(ClusterClient client) {
            RollingUpdateRunner run = new RollingUpdateRunner(this, client, work);
            GetConfigResponse config = RollingUpdateCalls.config(client);
            MaintenanceRecord last = config.getMaintenance();
            if (last.getPendingCount() > 0) {
                throw CommandException.of(
                        ExitCode.REFUSED,
                        "the rolling update was not started",
                        "the previous rolling update has " + Quantities.count(last.getPendingCount(), "host") + " left",
                        "resume it: drover rolling-update resume --command C",
                        "or cancel it: drover rolling-update cancel");
            }
            List<String> hosts = hosts(client.status(), config.getUpdateOrderList());
            RollingUpdate first = RollingUpdateCodec.fromProto(last)
                    .followedBy(hosts.stream().map(NodeId::new).toList())
                    .withMaxUnproven(run.maxFailures())
                    .ledBy(run.name());
            List<String> obstacles = isDryRun() ? run.obstacles(first.pending()) : List.of();
            obstacles.forEach(program()::note);
            if (isDryRun()) {
                run.effects(first).forEach(program()::note);
            }
            WindowsFaults.notPatched(config.getNotPatchedList()).ifPresent(program()::note);
            ExitCode code = store(
                            client,
                            "update " + String.join(", ", hosts) + ", one host at a time",
                            RollingUpdateCodec.toProto(first))
                    .orElseGet(() -> run.proceed(first));
            return obstacles.isEmpty() ? code : ExitCode.REFUSED;
        }

        private List<String> hosts(GetStatusResponse status, List<String> order) {
            List<String> up = status.getNodesList().stream()
                    .filter(node -> !node.getWitness() && node.getState() == NodeState.NODE_STATE_UP)
                    .map(NodeStatus::getName)
                    .sorted(Comparator.comparingInt(order::indexOf))
                    .toList();
            if (up.size() < 2) {
                throw CommandException.of(
                        ExitCode.REFUSED,
                        "the rolling update was not started",
                        "fewer than two hosts are up, so no host can be drained",
                        "drover status");
            }
            return nodes.isEmpty()
                    ? up
                    : nodes.stream()
                            .map(node -> NameMatch.ofNode(node, up)
                                    .orElseThrow(() -> CommandException.of(
                                            ExitCode.USAGE,
                                            "the rolling update was not started",
                                            "there is no host '" + node + "' that is up" + NearMiss.hint(node, up),
                                            "drover node list")))
                            .distinct()
                            .toList();
        }
    }

    /** {@code drover rolling-update resume}. */
    @Command(
            name = "resume",
            description = "Resumes a paused or stopped rolling update, from any machine."
                    + " With --command, this terminal orchestrates the update; otherwise the cluster does."
                    + " An update command that was interrupted runs again.")
    static final class Resume extends Change {

        @Mixin
        private RollingUpdateOptions work = new RollingUpdateOptions();

        @Option(
                names = "--force",
                description =
                        "Resume even if the process that was orchestrating the rolling update may still be running.")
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
                        "the rolling update is orchestrated by " + last.getRunner(),
                        "if that process has ended, add --force");
            }
            RollingUpdateRunner run = new RollingUpdateRunner(this, client, work);
            RollingUpdate rest = RollingUpdateCodec.fromProto(last)
                    .withMaxUnproven(run.maxFailures())
                    .ledBy(run.name());
            return store(
                            client,
                            "resume the rolling update of " + String.join(", ", last.getPendingList()),
                            RollingUpdateCodec.toProto(rest))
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
                    "resume the rolling update, orchestrated by the cluster",
                    (stub, context) ->
                            stub.resumeMaintenance(request.setContext(context).build()),
                    ResumeMaintenanceResponse::getEffectsList);
        }
    }

    /** {@code drover rolling-update pause}. */
    @Command(name = "pause", description = "Pauses the rolling update after the current host has returned to service.")
    static final class Pause extends Change {

        @Override
        protected ExitCode run(ClusterClient client) {
            return interrupt(client, Interruption.pause(unfinished(client)));
        }
    }

    /** {@code drover rolling-update cancel}. */
    @Command(
            name = "cancel",
            description = "Cancels the rolling update. The current host returns to service, unless its update"
                    + " command has already started.")
    static final class Cancel extends Change {

        @Override
        protected ExitCode run(ClusterClient client) {
            return interrupt(client, Interruption.cancel(unfinished(client)));
        }
    }

    /** {@code drover rolling-update status}. */
    @Command(
            name = "status",
            description = "Shows the current or last rolling update, and when each host was last updated.")
    static final class Status extends BaseCommand.Client {

        @Override
        protected ExitCode run(ClusterClient client) {
            return show(program(), client);
        }

        static ExitCode show(RootCommand program, ClusterClient client) {
            GetConfigResponse config = RollingUpdateCalls.config(client);
            Surroundings here = program.surroundings();
            Printer printer = program.printer();
            RollingUpdateView view = new RollingUpdateView(config, here.clock().instant(), here.zone());
            printer.print(view::tree, () -> view.lines(printer.colours()));
            return ExitCode.DONE;
        }
    }
}
