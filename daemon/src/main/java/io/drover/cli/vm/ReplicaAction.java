package io.drover.cli.vm;

import com.google.protobuf.Message;
import io.drover.cli.command.Lookup;
import io.drover.cli.command.WriteCommand;
import io.drover.cli.output.Quantities;
import io.drover.cli.output.RecoveryView;
import io.drover.client.ClusterClient;
import io.drover.model.text.Summaries;
import io.drover.proto.v1.ClusterHealth;
import io.drover.proto.v1.ClusterServiceGrpc.ClusterServiceBlockingStub;
import io.drover.proto.v1.GetQuorumRequest;
import io.drover.proto.v1.GetStatusResponse;
import io.drover.proto.v1.ReplicaRecovery;
import io.drover.proto.v1.RequestContext;
import io.drover.proto.v1.VmStatus;
import io.drover.shell.CommandException;
import io.drover.shell.ExitCode;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Previews, confirms and follows an operation on replicas. {@code T} is the response of its call. */
abstract class ReplicaAction<T extends Message> extends WriteCommand {
    @Parameters(paramLabel = "VM", description = "Names of the VMs, or patterns with * and ?.")
    private List<String> given = List.of();

    @Option(
            names = "--node",
            paramLabel = "NODE",
            description = "Instead of names: the VMs whose primary copy is on this host.")
    String host = "";

    @Option(names = "--wait", description = "Show progress until the operation has finished.")
    private boolean wait;

    abstract T send(ClusterServiceBlockingStub stub, RequestContext context, List<String> vms, String node);

    abstract List<ReplicaRecovery> replicas(T answer);

    abstract List<String> lines(RecoveryView view, List<ReplicaRecovery> replicas);

    /** Asks the operator at the terminal. */
    abstract boolean confirm();

    abstract CommandException withoutQuorum(String why);

    /** Does what has to come first. Returns false if the operator declines that. */
    boolean prepare(ClusterClient client) {
        return true;
    }

    @Override
    protected ExitCode run(ClusterClient client) {
        if (given.isEmpty() == host.isEmpty()) {
            throw CommandException.of(
                    ExitCode.USAGE,
                    "specify either VMs or --node",
                    "",
                    "list the replicated VMs with: drover validate");
        }
        if (!prepare(client)) {
            return ExitCode.FAILED;
        }
        T preview = preview(client);
        List<ReplicaRecovery> replicas = replicas(preview);
        boolean isRefused = replicas.stream().noneMatch(RecoveryView::isPossible);
        GetStatusResponse status = client.status();
        if (isRefused && status.getQuorum().getSpare() < 0) {
            throw withoutQuorum(status.getQuorum().getText());
        }
        RecoveryView view = view(status);
        if (isRefused || isDryRun()) {
            print(preview, lines(view, replicas));
            program()
                    .note("nothing was changed" + (isRefused ? "" : "; run it without --dry-run to apply the changes"));
            return isRefused || !leftOut(replicas).isEmpty() ? ExitCode.REFUSED : ExitCode.DONE;
        } else if (program().asks()) {
            lines(view, replicas).forEach(program()::note);
            if (!confirm()) {
                return ExitCode.FAILED;
            }
            return beginAsPreviewed(client, replicas)
                    .map(answer -> finish(client, answer, replicas))
                    .orElseGet(() -> {
                        program().note("nothing was changed: the cluster has changed since the preview");
                        return run(client);
                    });
        }
        T answer = request(client, host.isEmpty() ? names(replicas) : List.of(), host, false);
        lines(view, replicas(answer)).forEach(program()::note);
        return finish(client, answer, replicas(answer));
    }

    private T preview(ClusterClient client) {
        try {
            GetStatusResponse status = client.status();
            if (status.getHealth() == ClusterHealth.CLUSTER_HEALTH_NO_COORDINATOR) {
                if (isDryRun() && status.hasKnownAt()) {
                    previewWithoutQuorum(status);
                }
                program().note("waiting for a coordinator");
                // Until there is one, the agent may know no names.
                client.write(stub -> stub.getQuorum(GetQuorumRequest.getDefaultInstance()));
                status = client.status();
            }
            return request(client, new VmNames(given).in(status), host, true);
        } catch (CommandException e) {
            throw e.code() == ExitCode.NO_COORDINATOR ? withoutQuorum(e.why()) : e;
        }
    }

    /** What a failover would lose decides whether to force quorum, so a dry run shows it before that. */
    private void previewWithoutQuorum(GetStatusResponse status) {
        List<String> names = new VmNames(given).in(status);
        String node = host.isEmpty() ? "" : Lookup.node(status, host).getName();
        List<ReplicaRecovery> replicas = RecoveryView.withoutQuorum(status).stream()
                .filter(each -> host.isEmpty()
                        ? names.contains(each.getVm())
                        : each.getSource().equals(node))
                .toList();
        if (!replicas.isEmpty()) {
            lines(view(status), replicas).forEach(program()::note);
            List<String> withoutReplica = status.getVmsList().stream()
                    .filter(vm -> host.isEmpty()
                            ? names.contains(vm.getName())
                            : vm.getNode().equals(node))
                    .filter(vm -> !vm.hasReplicaRecovery())
                    .map(VmStatus::getName)
                    .toList();
            if (!withoutReplica.isEmpty()) {
                program().note("no replica is known here for " + Summaries.names(withoutReplica));
            }
            throw withoutQuorum(status.getProblems(0));
        }
    }

    private RecoveryView view(GetStatusResponse status) {
        return new RecoveryView(
                Quantities.instant(status.getAt()),
                program().surroundings().zone(),
                program().colours());
    }

    /**
     * Names the VMs, so that none is included whose obstacle went away while the question was open. Returns empty if the
     * preview no longer holds.
     */
    private Optional<T> beginAsPreviewed(ClusterClient client, List<ReplicaRecovery> preview) {
        List<String> vms =
                names(preview.stream().filter(RecoveryView::isPossible).toList());
        if (!routes(replicas(request(client, vms, "", true))).equals(routes(preview))) {
            return Optional.empty();
        }
        return Optional.of(request(client, vms, "", false));
    }

    private static Set<List<String>> routes(List<ReplicaRecovery> replicas) {
        return replicas.stream()
                .filter(RecoveryView::isPossible)
                .map(each -> List.of(each.getVm(), each.getSource(), each.getTarget()))
                .collect(Collectors.toSet());
    }

    T request(ClusterClient client, List<String> vms, String node, boolean isDry) {
        return write(client, (stub, context) -> send(stub, context, vms, node), isDry);
    }

    private ExitCode finish(ClusterClient client, T answer, List<ReplicaRecovery> preview) {
        ExitCode code = follow(client, answer, wait);
        List<String> leftOut = leftOut(preview);
        if (code != ExitCode.DONE || leftOut.isEmpty()) {
            return code;
        }
        program().warn("left out: " + String.join(", ", leftOut));
        return ExitCode.FAILED;
    }

    /** A host's VMs that have no replica do not count, unless they were named. */
    private List<String> leftOut(List<ReplicaRecovery> replicas) {
        return names(replicas.stream()
                .filter(each -> !RecoveryView.isPossible(each)
                        && (host.isEmpty() || !each.getTarget().isEmpty()))
                .toList());
    }

    private static List<String> names(List<ReplicaRecovery> replicas) {
        return replicas.stream().map(ReplicaRecovery::getVm).toList();
    }
}
