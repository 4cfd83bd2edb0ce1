package io.drover.cli.cluster;

import io.drover.cli.command.WriteCommand;
import io.drover.cli.output.Quantities;
import io.drover.client.ClusterClient;
import io.drover.client.ClusterPoller;
import io.drover.model.text.Summaries;
import io.drover.proto.v1.CancelOperationRequest;
import io.drover.proto.v1.Care;
import io.drover.proto.v1.ClusterServiceGrpc.ClusterServiceBlockingStub;
import io.drover.proto.v1.GetStatusResponse;
import io.drover.proto.v1.OperationRecord;
import io.drover.proto.v1.OperationState;
import io.drover.proto.v1.Purpose;
import io.drover.proto.v1.RequestContext;
import io.drover.proto.v1.StopClusterRequest;
import io.drover.proto.v1.StopClusterResponse;
import io.drover.proto.v1.VmState;
import io.drover.proto.v1.VmStatus;
import io.drover.shell.CommandException;
import io.drover.shell.Durations;
import io.drover.shell.ExitCode;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code drover cluster stop} and {@code drover cluster start}. */
final class ClusterPowerCommands {

    private ClusterPowerCommands() {}

    private static Optional<OperationRecord> stopOf(GetStatusResponse status) {
        return status.getOperationsList().stream()
                .filter(operation -> operation.getPurpose() == Purpose.PURPOSE_CLUSTER_STOP
                        && operation.getState() == OperationState.OPERATION_STATE_RUNNING)
                .findFirst();
    }

    /** {@code drover cluster stop}. */
    @Command(
            name = "stop",
            description = {
                "Shuts all VMs down in reverse start order, and waits until the hosts can be switched off. The VMs start again when the hosts have restarted.",
                "Exit code 5: VMs were still running at the deadline."
                        + " Ctrl-C stops this command, but the shutdown continues."
            })
    static final class Stop extends WriteCommand {
        private static final Duration WITHOUT_DEADLINE = Duration.ofHours(1);

        @Option(
                names = "--deadline",
                paramLabel = "DURATION",
                converter = Durations.class,
                description = "The time within which all VMs must be off, such as 5m."
                        + " The shutdown order is abandoned if necessary to meet it."
                        + " Default: keep the order, and wait up to 1h.")
        private @Nullable Duration deadline;

        private List<String> told = List.of();

        @Override
        protected ExitCode run(ClusterClient client) {
            StopClusterRequest.Builder request = StopClusterRequest.newBuilder();
            if (deadline != null) {
                request.setDeadline(Quantities.toProto(deadline));
            }
            BiFunction<ClusterServiceBlockingStub, RequestContext, StopClusterResponse> call = (stub, context) ->
                    stub.stopCluster(request.clone().setContext(context).build());
            requireAnswer("");
            StopClusterResponse preview = write(client, call, true);
            preview.getNotesList().forEach(program()::note);
            String title = "shut down all VMs, and keep them off until the hosts have restarted";
            if (isDryRun()) {
                return dryRun(title, preview);
            } else if (!confirmedDanger(title, "stop")) {
                return ExitCode.FAILED;
            }
            return atOnce(client, call, answer -> {
                awaitOff(client);
                return List.of("all VMs are off; the hosts can be shut down now");
            });
        }

        private void awaitOff(ClusterClient client) {
            GetStatusResponse last;
            try {
                last = new ClusterPoller(
                                "the cluster", client::status, deadline == null ? WITHOUT_DEADLINE : deadline, () -> {})
                        .until(this::stillRunning);
            } catch (CommandException e) {
                throw CommandException.of(ExitCode.DEADLINE, "not all VMs are off", e.why(), "drover vm list");
            }
            if (stopOf(last).isEmpty()) {
                throw CommandException.of(
                        ExitCode.FAILED,
                        "the cluster is not stopped",
                        "the cluster was started again in the meantime",
                        "drover events");
            }
            String stop = stopOf(last).orElseThrow().getId();
            last.getVmsList().stream()
                    .filter(vm -> vm.getForcedStop().equals(stop))
                    .forEach(vm -> program()
                            .note("warning: " + vm.getName() + " did not shut down in time and had to be turned off"));
        }

        /** A VM on a host that is out of contact may run, so it counts. */
        private Optional<String> stillRunning(GetStatusResponse status) {
            if (status.getCoordinator().isEmpty()) {
                return Optional.of("there is no coordinator");
            }
            List<String> running = status.getVmsList().stream()
                    .filter(vm -> !vm.getNode().isEmpty() && vm.getCare() != Care.CARE_WATCHED)
                    .filter(vm -> vm.getState() != VmState.VM_STATE_SAVED && vm.getState() != VmState.VM_STATE_OFF)
                    .map(VmStatus::getName)
                    .toList();
            if (running.isEmpty() || stopOf(status).isEmpty()) {
                return Optional.empty();
            }
            String text = "still running: " + Summaries.names(running);
            if (!running.equals(told)) {
                told = running;
                program().note(text);
            }
            return Optional.of(text);
        }
    }

    /** {@code drover cluster start}. */
    @Command(
            name = "start",
            description = "Starts the VMs of a stopped cluster, without waiting for its hosts to restart.")
    static final class Start extends WriteCommand {

        @Override
        protected ExitCode run(ClusterClient client) {
            GetStatusResponse status = client.status();
            OperationRecord stop = stopOf(status)
                    .orElseThrow(() -> status.getCoordinator().isEmpty()
                            ? CommandException.of(
                                    ExitCode.NO_COORDINATOR,
                                    "the cluster is not started",
                                    "there is no coordinator",
                                    "start a majority of the hosts")
                            : CommandException.of(
                                    ExitCode.REFUSED,
                                    "nothing was changed",
                                    "the cluster is not stopped",
                                    "drover status"));
            return carryOutAtOnce(
                    client,
                    "start the cluster",
                    (stub, context) -> stub.cancelOperation(CancelOperationRequest.newBuilder()
                            .setContext(context)
                            .setId(stop.getId())
                            .build()),
                    answer -> List.of(
                            "the VMs are starting in their start order; to follow the progress: drover status --watch"));
        }
    }
}
