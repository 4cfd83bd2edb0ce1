package io.drover.runtime.testfailover;

import io.drover.api.ClusterAccess;
import io.drover.api.ProblemTrailer;
import io.drover.coordination.RecordKind;
import io.drover.coordination.RecordStore;
import io.drover.coordination.Versioned;
import io.drover.hyperv.testfailover.FinishedStep;
import io.drover.hyperv.testfailover.HostTestFailovers;
import io.drover.hyperv.testfailover.Patience;
import io.drover.hyperv.testfailover.PlannedFailoverRehearsal;
import io.drover.hyperv.testfailover.TestFailoverFailure;
import io.drover.hyperv.testfailover.TestFailoverPlan;
import io.drover.hyperv.testfailover.TestFailoverSteps;
import io.drover.model.NodeId;
import io.drover.model.event.EventKind;
import io.drover.model.event.Reason;
import io.drover.model.event.Severity;
import io.drover.model.node.NodeRecord;
import io.drover.model.problem.ErrorKind;
import io.drover.model.problem.RequestError;
import io.drover.model.problem.RequestException;
import io.drover.model.settings.LeaseTerms;
import io.drover.node.port.Log;
import io.drover.platform.messages.Times;
import io.drover.platform.polling.MonotonicClock;
import io.drover.proto.v1.ListRehearsalsRequest;
import io.drover.proto.v1.ListRehearsalsResponse;
import io.drover.proto.v1.RehearsalOutcome;
import io.drover.proto.v1.RehearsalReport;
import io.drover.proto.v1.RehearsalResult;
import io.drover.proto.v1.RehearsalServiceGrpc;
import io.drover.proto.v1.RehearsalStep;
import io.drover.proto.v1.RehearsalVerdict;
import io.drover.proto.v1.RehearseRequest;
import io.drover.runtime.process.EventLoop;
import io.drover.runtime.process.Workers;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Leads the test failovers that a command asks this agent for, and gathers the hosts' results. Thread-safe. */
public final class TestFailoverServer extends RehearsalServiceGrpc.RehearsalServiceImplBase {
    private static final Duration SIGN_OF_LIFE = HostTestFailovers.SILENCE.dividedBy(6);
    private static final long READ_SECONDS = 2;

    private final ClusterAccess cluster;
    private final RecordStore records;
    private final Supplier<LeaseTerms> terms;
    private final Workers workers;
    private final InstantSource clock;
    private final Log log;

    public TestFailoverServer(
            ClusterAccess cluster,
            RecordStore records,
            Supplier<LeaseTerms> terms,
            Workers workers,
            InstantSource clock,
            Log log) {
        this.cluster = cluster;
        this.records = records;
        this.terms = terms;
        this.workers = workers;
        this.clock = clock;
        this.log = log;
    }

    @Override
    public void rehearse(RehearseRequest request, StreamObserver<RehearsalReport> out) {
        AtomicBoolean isCancelled = new AtomicBoolean();
        ((ServerCallStreamObserver<RehearsalReport>) out).setOnCancelHandler(() -> isCancelled.set(true));
        workers.execute(() -> {
            try {
                lead(request, isCancelled::get, out::onNext);
                out.onCompleted();
            } catch (TestFailoverFailure e) {
                out.onError(ProblemTrailer.toStatus(refusal(ErrorKind.REFUSED, String.valueOf(e.getMessage()))));
            } catch (RuntimeException e) {
                out.onError(ProblemTrailer.toStatus(e));
            }
        });
    }

    private static RequestError refusal(ErrorKind kind, String why, String... remedies) {
        return RequestError.of(kind, "the test failover cannot start", why, remedies);
    }

    private void lead(RehearseRequest request, BooleanSupplier isCancelled, Consumer<RehearsalReport> out) {
        if (request.getFirst().equals(request.getSecond())) {
            throw new RequestException(refusal(ErrorKind.USAGE, "both are the same node", "name two nodes"));
        } else if (request.getPlannedFailover()
                && (request.hasWatch() || !request.getFolder().isEmpty())) {
            throw new RequestException(refusal(
                    ErrorKind.USAGE,
                    "the test of a planned failover uses no share, and restarts no service",
                    "leave out --folder and --restart-service"));
        }
        RemoteTestFailoverHost first = host(request.getFirst());
        RemoteTestFailoverHost second = host(request.getSecond());
        RehearsalReport.Builder report = RehearsalReport.newBuilder()
                .setFirst(first.name())
                .setSecond(second.name())
                .setPlannedFailover(request.getPlannedFailover());
        Consumer<FinishedStep> steps = step ->
                out.accept(report.addSteps(TestFailoverCodec.toProto(step)).build());
        Consumer<String> test;
        if (request.getPlannedFailover()) {
            PlannedFailoverRehearsal planned = PlannedFailoverRehearsal.of(first, second);
            test = tag -> planned.run(tag, new Patience(clock, MonotonicClock.SYSTEM, isCancelled), steps);
        } else {
            TestFailoverPlan plan = plan(request, first, second);
            report.setFolder(plan.folder());
            test = tag -> new TestFailoverSteps(
                            plan, tag, new Patience(clock, MonotonicClock.SYSTEM, isCancelled), steps)
                    .run()
                    .forEach((node, result) -> report.addResults(TestFailoverCodec.toProto(node, result)));
        }
        if (!request.getContext().getDryRun()) {
            run(request, List.of(first, second), test);
            conclude(request, report);
        }
        out.accept(report.build());
    }

    private TestFailoverPlan plan(
            RehearseRequest request, RemoteTestFailoverHost first, RemoteTestFailoverHost second) {
        return TestFailoverPlan.of(
                first,
                second,
                request.getFolder().isEmpty()
                        ? usualFolder()
                        : request.getFolder().replaceFirst("\\\\+$", ""),
                terms.get()::timeToPause,
                request.hasWatch() ? Optional.of(Times.fromProto(request.getWatch())) : Optional.empty());
    }

    /** @param test takes the test failover's tag */
    private void run(RehearseRequest request, List<RemoteTestFailoverHost> hosts, Consumer<String> test) {
        String why = request.getContext().getReason();
        tell(
                request,
                Severity.INFO,
                "begins" + (request.hasWatch() ? ", and restarts vmms" : "") + (why.isBlank() ? "" : ": " + why));
        String tag = TestFailoverSteps.newTag();
        try (EventLoop signs = new EventLoop("drover-rehearsal", clock, Thread.NORM_PRIORITY)) {
            signs.every(SIGN_OF_LIFE, () -> hosts.forEach(host -> host.goOn(tag)));
            test.accept(tag);
        }
    }

    private void conclude(RehearseRequest request, RehearsalReport.Builder report) {
        Optional<RehearsalStep> failed = report.getStepsList().stream()
                .filter(step -> step.getVerdict() == RehearsalVerdict.REHEARSAL_VERDICT_FAILED)
                .findFirst();
        report.setPassed(failed.isEmpty());
        tell(
                request,
                failed.isEmpty() ? Severity.INFO : Severity.WARNING,
                failed.map(step -> "has failed at '" + step.getName() + "': " + step.getDetail())
                        .orElse("has passed"));
    }

    private void tell(RehearseRequest request, Severity severity, String text) {
        log.tell(Reason.of(
                        severity,
                        EventKind.NODE,
                        request.getFirst(),
                        (request.getPlannedFailover()
                                        ? "its test of a planned failover with "
                                        : "its test failover with ")
                                + request.getSecond() + " " + text)
                .by(request.getContext().getActor()));
    }

    private RemoteTestFailoverHost host(String name) {
        try {
            return new RemoteTestFailoverHost(
                    name,
                    cluster.agent(new NodeId(name))
                            .orElseThrow(() -> new RequestException(refusal(
                                    ErrorKind.REFUSED, "the agent of " + name + " is unreachable", "drover status"))));
        } catch (IllegalArgumentException e) {
            throw new RequestException(refusal(ErrorKind.USAGE, String.valueOf(e.getMessage()), "drover node list"));
        }
    }

    /** Returns the folder on a share that holds the most VMs; empty if there is none. */
    private String usualFolder() {
        Map<String, Long> counts = read(RecordKind.VMS)
                .flatMap(vm -> TestFailoverPlan.folderBeside(vm.spec()).stream())
                .collect(Collectors.groupingBy(Function.identity(), TreeMap::new, Collectors.counting()));
        return counts.entrySet().stream()
                .max(Map.Entry.comparingByValue())
                .map(Map.Entry::getKey)
                .orElse("");
    }

    private <T> Stream<T> read(RecordKind<T> kind) {
        try {
            return records
                    .list(kind)
                    .toCompletableFuture()
                    .copy()
                    .orTimeout(READ_SECONDS, TimeUnit.SECONDS)
                    .join()
                    .stream()
                    .map(Versioned::value);
        } catch (CompletionException e) {
            throw new RequestException(RequestError.of(
                    ErrorKind.NO_COORDINATOR, "the cluster database cannot be read", "", "drover status"));
        }
    }

    @Override
    public void listRehearsals(ListRehearsalsRequest request, StreamObserver<ListRehearsalsResponse> out) {
        workers.execute(() -> {
            // A worker that waited for other workers could wait for ever.
            try (Workers askers = new Workers("drover-results")) {
                out.onNext(results(askers));
                out.onCompleted();
            } catch (RuntimeException e) {
                out.onError(ProblemTrailer.toStatus(e));
            }
        });
    }

    /** Returns the nodes that are no witnesses, sorted. Blocks. */
    public List<NodeId> hosts() {
        return read(RecordKind.NODES)
                .filter(node -> !node.witness())
                .map(NodeRecord::id)
                .sorted()
                .toList();
    }

    /** A silent node is taken for a Hyper-V host only if another is one. */
    private ListRehearsalsResponse results(Workers askers) {
        List<CompletableFuture<List<RehearsalResult>>> asked = hosts().stream()
                .map(node -> askers.call(() -> resultsOf(node.value())).toCompletableFuture())
                .toList();
        List<RehearsalResult> all =
                asked.stream().flatMap(answer -> answer.join().stream()).toList();
        boolean isAnyKnown =
                all.stream().anyMatch(each -> each.getOutcome() != RehearsalOutcome.REHEARSAL_OUTCOME_UNKNOWN);
        return ListRehearsalsResponse.newBuilder()
                .addAllResults(isAnyKnown ? all : List.of())
                .build();
    }

    private List<RehearsalResult> resultsOf(String node) {
        try {
            return host(node).results();
        } catch (TestFailoverFailure | RequestException e) {
            return List.of(RehearsalResult.newBuilder()
                    .setNode(node)
                    .setOutcome(RehearsalOutcome.REHEARSAL_OUTCOME_UNKNOWN)
                    .setDetail(
                            e instanceof RequestException away ? away.problem().why() : String.valueOf(e.getMessage()))
                    .build());
        }
    }
}
