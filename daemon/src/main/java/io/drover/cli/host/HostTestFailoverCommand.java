package io.drover.cli.host;

import io.drover.cli.command.Lookup;
import io.drover.cli.command.WriteCommand;
import io.drover.cli.output.Printer;
import io.drover.cli.output.TestFailoverView;
import io.drover.client.ClusterClient;
import io.drover.model.text.DurationText;
import io.drover.platform.json.ProtoJson;
import io.drover.platform.messages.Times;
import io.drover.proto.v1.ClusterServiceGrpc.ClusterServiceBlockingStub;
import io.drover.proto.v1.GetStatusResponse;
import io.drover.proto.v1.NodeStatus;
import io.drover.proto.v1.RehearsalReport;
import io.drover.proto.v1.RehearsalServiceGrpc;
import io.drover.proto.v1.RehearseRequest;
import io.drover.proto.v1.RequestContext;
import io.drover.shell.CommandException;
import io.drover.shell.Durations;
import io.drover.shell.ExitCode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.node.NullNode;

/** {@code drover host test-failover}. */
@Command(
        name = "test-failover",
        description = {
            "Runs a test failover between two Hyper-V hosts."
                    + " Uses temporary test VMs to check live migration, pausing, failover and the removal"
                    + " of stale registrations.",
            "The agents run the test, and change only the VMs and files that it creates."
                    + " Ctrl-C cancels the test, and the agents clean up.",
            "Exit code 1: a step has failed."
        })
final class HostTestFailoverCommand extends WriteCommand {
    private static final Duration USUAL_OBSERVATION = Duration.ofMinutes(10);

    /** Far more than all other steps take. */
    private static final Duration STEPS = Duration.ofHours(2);

    @Parameters(index = "0", paramLabel = "NODE", description = "The host on which the test VMs are created.")
    private String first = "";

    @Parameters(index = "1", paramLabel = "OTHER", description = "The host to which the test VMs fail over.")
    private String second = "";

    @Option(
            names = "--folder",
            paramLabel = "SHARE",
            description = "A folder on the share to test. Default: the share that stores the most VMs, or else"
                    + " a folder from hypervisor.folders.")
    private String folder = "";

    @Option(
            names = "--planned-failover",
            description = "Test a planned failover of Hyper-V Replica instead: replicate a test VM, cancel one"
                    + " failover, and move the VM there and back. Both hosts must be Replica servers; no share is"
                    + " needed. Drains and evacuations use planned failovers only after this test has passed.")
    private boolean isPlannedFailover;

    @Option(
            names = "--restart-service",
            description = "Also simulate a failure of the first host by restarting its Hyper-V Virtual Machine"
                    + " Management service (vmms). That host must have no running or paused VMs.")
    private boolean restartsService;

    @Option(
            names = "--watch",
            paramLabel = "DURATION",
            converter = Durations.class,
            description = "With --restart-service: how long to monitor the test disks for an unwanted"
                    + " checkpoint merge. Default: 10m.")
    private @Nullable Duration watch;

    @Override
    protected ExitCode run(ClusterClient client) {
        RehearseRequest request = request(client.status());
        RehearsalReport plan =
                write(client, (stub, context) -> call(stub, context, request).next(), true, WITH_HOSTS);
        Printer printer = program().printer();
        if (isDryRun()) {
            printer.print(() -> ProtoJson.tree(plan), () -> effects("would be done: ", plan));
            program().note("nothing was changed; run it without --dry-run to start the test failover");
            return ExitCode.DONE;
        }
        if (restartsService && !program().isAnsweredFor()) {
            throw CommandException.of(
                    ExitCode.USAGE,
                    "--restart-service needs confirmation; nothing was changed",
                    "the VMs of " + plan.getFirst()
                            + " cannot be managed during the restarts, and there is no terminal to ask for"
                            + " confirmation",
                    "add --yes if you are sure");
        }
        effects("", plan).forEach(program()::note);
        if (program().asks() && !confirmed()) {
            return ExitCode.FAILED;
        }
        RehearsalReport report =
                follow(client, request.toBuilder().setFolder(plan.getFolder()).build());
        printer.print(
                () -> ProtoJson.tree(report),
                () -> TestFailoverView.results(
                        report.getResultsList(), program().surroundings().zone(), printer.colours()));
        program().note(report.getPassed() ? "the test failover passed" : "the test failover failed");
        return report.getPassed() ? ExitCode.DONE : ExitCode.FAILED;
    }

    private Duration observationTime() {
        return Objects.requireNonNullElse(watch, USUAL_OBSERVATION);
    }

    private RehearseRequest request(GetStatusResponse status) {
        if (watch != null && !restartsService) {
            throw CommandException.of(
                    ExitCode.USAGE, "--watch needs --restart-service", "", "drover host test-failover --help");
        }
        RehearseRequest.Builder request = RehearseRequest.newBuilder()
                .setFirst(host(status, first))
                .setSecond(host(status, second))
                .setFolder(folder)
                .setPlannedFailover(isPlannedFailover);
        return (restartsService ? request.setWatch(Times.toProto(observationTime())) : request).build();
    }

    private static String host(GetStatusResponse status, String name) {
        NodeStatus node = Lookup.node(status, name);
        if (node.getWitness()) {
            throw CommandException.of(
                    ExitCode.USAGE,
                    node.getName() + " cannot take part in a test failover",
                    "it is a witness, and runs no VMs",
                    "drover node list");
        }
        return node.getName();
    }

    private List<String> effects(String prefix, RehearsalReport plan) {
        if (plan.getPlannedFailover()) {
            return List.of(
                    prefix + "test a planned failover between " + plan.getFirst() + " and " + plan.getSecond(),
                    "  a small test VM is created in Hyper-V's default folder on " + plan.getFirst()
                            + " and replicated to " + plan.getSecond() + "; both copies are removed afterwards");
        }
        List<String> lines = new ArrayList<>(List.of(
                prefix + "run a test failover between " + plan.getFirst() + " and " + plan.getSecond(),
                "  small test VMs are created in a new folder in " + plan.getFolder()
                        + "; the VMs and the new folder are removed afterwards"));
        if (restartsService) {
            lines.add("  the vmms service on " + plan.getFirst()
                    + " is restarted three times, and the test disks are monitored for "
                    + DurationText.format(observationTime()));
        }
        return Collections.unmodifiableList(lines);
    }

    private static Iterator<RehearsalReport> call(
            ClusterServiceBlockingStub stub, RequestContext context, RehearseRequest request) {
        return RehearsalServiceGrpc.newBlockingStub(stub.getChannel())
                .withDeadline(stub.getCallOptions().getDeadline())
                .rehearse(request.toBuilder().setContext(context).build());
    }

    /** Prints the steps as they end, and returns the last report. */
    private RehearsalReport follow(ClusterClient client, RehearseRequest request) {
        Printer printer = program().printer();
        int width = Math.max(request.getFirst().length(), request.getSecond().length());
        return client.once(
                        stub -> {
                            RehearsalReport last = RehearsalReport.getDefaultInstance();
                            for (var reports = call(stub, context(false), request); reports.hasNext(); ) {
                                int shown = last.getStepsCount();
                                last = reports.next();
                                List<String> lines = last.getStepsList().stream()
                                        .skip(shown)
                                        .map(step -> TestFailoverView.step(step, width, printer.colours()))
                                        .toList();
                                if (printer.forPeople()) {
                                    printer.printNext(NullNode::getInstance, () -> lines);
                                }
                            }
                            return last;
                        },
                        STEPS.plus(observationTime()))
                .orElseThrow(() -> CommandException.of(
                        ExitCode.FAILED,
                        "the test failover was interrupted",
                        "the agent that ran the test is unresponsive; the agents remove the test VMs automatically",
                        "try again in a minute"));
    }
}
