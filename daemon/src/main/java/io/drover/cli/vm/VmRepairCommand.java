package io.drover.cli.vm;

import io.drover.cli.command.CommandSteps;
import io.drover.cli.command.Lookup;
import io.drover.cli.command.OperationProgress;
import io.drover.cli.command.WriteCommand;
import io.drover.cli.output.Quantities;
import io.drover.client.ClusterClient;
import io.drover.client.ClusterPoller;
import io.drover.model.problem.FaultKind;
import io.drover.proto.v1.ClusterServiceGrpc.ClusterServiceBlockingStub;
import io.drover.proto.v1.DesiredState;
import io.drover.proto.v1.DrainNodeRequest;
import io.drover.proto.v1.FailbackMode;
import io.drover.proto.v1.GetStatusResponse;
import io.drover.proto.v1.ListRehearsalsRequest;
import io.drover.proto.v1.NodeState;
import io.drover.proto.v1.NodeStatus;
import io.drover.proto.v1.OperationRecord;
import io.drover.proto.v1.RehearsalOutcome;
import io.drover.proto.v1.RehearsalReport;
import io.drover.proto.v1.RehearsalServiceGrpc;
import io.drover.proto.v1.RehearsalVerdict;
import io.drover.proto.v1.RehearseRequest;
import io.drover.proto.v1.RepairServiceGrpc;
import io.drover.proto.v1.RequestContext;
import io.drover.proto.v1.ResumeNodeRequest;
import io.drover.proto.v1.RevertConfigurationRequest;
import io.drover.proto.v1.RevertConfigurationResponse;
import io.drover.proto.v1.StartVmRequest;
import io.drover.proto.v1.StopVmRequest;
import io.drover.proto.v1.VmStatus;
import io.drover.shell.CommandException;
import io.drover.shell.Durations;
import io.drover.shell.ExitCode;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code drover vm repair}. Its steps follow from the cluster's present state, so it can be repeated. */
@Command(
        name = "repair",
        description = {
            "Repairs a stale registration that Drover cannot remove by itself after a failover on Hyper-V.",
            "If the VM cannot start from its new folder, this returns it to its previous configuration and starts it."
                    + " If its checkpoints keep the registration on the old host, this drains that host, proves in a"
                    + " test failover that the removal merges no checkpoint, and resumes the host.",
            "Safe to run again after an interruption."
        })
final class VmRepairCommand extends WriteCommand {
    /** Allows for copying a file of the size of the VM's memory. */
    private static final Duration REVERSION = Duration.ofHours(1);

    private static final Duration REMOVAL = Duration.ofMinutes(5);

    /** Far more than a test failover takes besides its watch. */
    private static final Duration TEST = Duration.ofHours(2);

    @Parameters(paramLabel = "VM", description = "Name of the VM.")
    private String name = "";

    @Option(
            names = "--watch",
            paramLabel = "DURATION",
            converter = Durations.class,
            description = "How long the test failover monitors its test disks for a merge. Default: 10m.")
    private Duration watch = Duration.ofMinutes(10);

    @Override
    protected ExitCode run(ClusterClient client) {
        GetStatusResponse status = client.status();
        VmStatus vm = Lookup.vm(status, name);
        name = vm.getName();
        CommandSteps steps = new CommandSteps(this);
        String previous = revert(client, true).getFolder();
        List<String> hosts = staleOn(status);
        if (!previous.isEmpty()) {
            planReversion(steps, client, vm, previous);
        } else if (hosts.isEmpty()) {
            program().printer().print(steps::effects, () -> List.of(name + " has no stale registration to repair"));
            return ExitCode.DONE;
        } else {
            hosts.forEach(host -> planTest(steps, client, status, Lookup.node(status, host)));
        }
        requireAnswer(name, "can drain a host and restart its vmms service");
        if (!steps.carryOut(isDryRun())) {
            return ExitCode.FAILED;
        }
        program().printer().print(steps::effects, () -> isDryRun() ? List.of() : List.of(name + " was repaired"));
        return ExitCode.DONE;
    }

    private void planReversion(CommandSteps steps, ClusterClient client, VmStatus vm, String previous) {
        if (vm.getDesired() != DesiredState.DESIRED_STATE_OFF) {
            StopVmRequest.Builder stop = StopVmRequest.newBuilder().setVm(name);
            steps.plan(
                    "stop the attempts to start " + name,
                    () -> await(
                            client,
                            (stub, context) -> stub.stopVm(
                                            stop.setContext(context).build())
                                    .getOperation()));
        }
        steps.plan(
                "return " + name + " to its configuration in " + previous
                        + "; hosts that have not passed a test failover import VMs in place from now on",
                () -> revert(client, false));
        StartVmRequest.Builder start = StartVmRequest.newBuilder().setVm(name);
        steps.plan(
                "start " + name,
                () -> await(
                        client,
                        (stub, context) ->
                                stub.startVm(start.setContext(context).build()).getOperation()));
    }

    private RevertConfigurationResponse revert(ClusterClient client, boolean isDry) {
        RevertConfigurationRequest.Builder request =
                RevertConfigurationRequest.newBuilder().setVm(name);
        return write(
                client,
                (stub, context) -> RepairServiceGrpc.newBlockingStub(stub.getChannel())
                        .withDeadline(stub.getCallOptions().getDeadline())
                        .revertConfiguration(request.setContext(context).build()),
                isDry,
                isDry ? WITH_HOSTS : REVERSION);
    }

    private void planTest(CommandSteps steps, ClusterClient client, GetStatusResponse status, NodeStatus node) {
        String host = node.getName();
        requireUntested(client, status, host);
        String other = status.getNodesList().stream()
                .filter(each -> !each.getWitness() && each.getState() == NodeState.NODE_STATE_UP)
                .map(NodeStatus::getName)
                .filter(each -> !each.equals(host))
                .findFirst()
                .orElseThrow(() -> refused("the test failover needs a second host that is up", "drover node list"));
        if (node.getState() != NodeState.NODE_STATE_PAUSED || node.getVmsCount() > 0) {
            DrainNodeRequest.Builder drain = DrainNodeRequest.newBuilder().setNode(host);
            steps.plan(
                    "drain " + host,
                    () -> await(
                            client,
                            (stub, context) -> stub.drainNode(
                                            drain.setContext(context).build())
                                    .getOperation()));
        }
        steps.plan(
                "run a test failover between " + host + " and " + other + ", which restarts vmms on " + host
                        + " and watches for " + Quantities.duration(watch),
                () -> test(client, host, other));
        steps.plan(
                "wait until " + host + " has removed the stale registration",
                () -> new ClusterPoller(name, client::status, REMOVAL, () -> {}).until(now -> reason(now, host)));
        // A host that somebody has paused stays closed.
        if (node.getState() != NodeState.NODE_STATE_PAUSED) {
            ResumeNodeRequest.Builder resume =
                    ResumeNodeRequest.newBuilder().setNode(host).setFailback(FailbackMode.FAILBACK_MODE_IMMEDIATE);
            steps.plan(
                    "resume " + host + ", and fail its VMs back",
                    () -> await(
                            client,
                            (stub, context) -> stub.resumeNode(
                                            resume.setContext(context).build())
                                    .getOperation()));
        }
    }

    /** The test helps only a host that has no result, or has passed without the restarts. */
    private void requireUntested(ClusterClient client, GetStatusResponse status, String host) {
        boolean isProven = client
                .read(stub -> testFailovers(stub).listRehearsals(ListRehearsalsRequest.getDefaultInstance()))
                .getResultsList()
                .stream()
                .anyMatch(result -> result.getNode().equals(host)
                        && result.getOutcome() == RehearsalOutcome.REHEARSAL_OUTCOME_CHECKPOINTS);
        if (isProven) {
            throw refused(reason(status, host).orElse(""), "fix that cause; Drover then removes the registration");
        }
    }

    private void test(ClusterClient client, String host, String other) {
        RehearseRequest request = RehearseRequest.newBuilder()
                .setContext(context(false))
                .setFirst(host)
                .setSecond(other)
                .setWatch(Quantities.toProto(watch))
                .build();
        RehearsalReport report = client.once(stub -> last(testFailovers(stub).rehearse(request)), TEST.plus(watch))
                .orElseThrow(() -> refused("the test failover was interrupted", "run this command again"));
        if (!report.getPassed()) {
            String why = report.getStepsList().stream()
                    .filter(step -> step.getVerdict() == RehearsalVerdict.REHEARSAL_VERDICT_FAILED)
                    .map(step -> " at '" + step.getName() + "': " + step.getDetail())
                    .findFirst()
                    .orElse("");
            throw refused(
                    "the test failover has failed" + why,
                    "delete the VM's checkpoints on its current host",
                    "drover node resume " + host + " --failback immediate");
        }
    }

    private RehearsalReport last(Iterator<RehearsalReport> reports) {
        RehearsalReport last = RehearsalReport.getDefaultInstance();
        while (reports.hasNext()) {
            int shown = last.getStepsCount();
            last = reports.next();
            last.getStepsList().stream().skip(shown).forEach(step -> program().note("  tested: " + step.getName()));
        }
        return last;
    }

    private static RehearsalServiceGrpc.RehearsalServiceBlockingStub testFailovers(ClusterServiceBlockingStub stub) {
        return RehearsalServiceGrpc.newBlockingStub(stub.getChannel())
                .withDeadline(stub.getCallOptions().getDeadline());
    }

    private List<String> staleOn(GetStatusResponse status) {
        return Lookup.nodeNames(status).stream()
                .filter(host -> reason(status, host).isPresent())
                .toList();
    }

    /** Returns why a host keeps a stale registration of the VM; empty if it has none. */
    private Optional<String> reason(GetStatusResponse status, String host) {
        return IntStream.range(0, status.getProblemDetailsCount())
                .filter(at -> status.getProblemDetails(at).getKind().equals(FaultKind.STALE_REGISTRATION.label())
                        && status.getProblemDetails(at).getVmsList().contains(name)
                        && status.getProblemDetails(at).getNodesList().contains(host))
                .mapToObj(status::getProblems)
                .findFirst();
    }

    /** Begins an operation, and waits for its success. */
    private void await(
            ClusterClient client, BiFunction<ClusterServiceBlockingStub, RequestContext, OperationRecord> call) {
        String id = write(client, call, false).getId();
        if (!id.isEmpty()
                && OperationProgress.verdict(program(), new OperationProgress(program(), client).untilEnd(id))
                        != ExitCode.DONE) {
            throw refused("operation " + id + " has failed", "fix the cause, then run this command again");
        }
    }

    private CommandException refused(String why, String... remedies) {
        return CommandException.of(ExitCode.REFUSED, "VM '" + name + "' was not repaired", why, remedies);
    }
}
