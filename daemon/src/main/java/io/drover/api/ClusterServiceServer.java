package io.drover.api;

import static io.drover.api.AnswerThreads.await;

import com.google.protobuf.Message;
import io.drover.api.history.HistoryQueries;
import io.drover.engine.coordinator.requests.Intake;
import io.drover.model.VmId;
import io.drover.model.problem.ErrorKind;
import io.drover.model.problem.RefusalCode;
import io.drover.model.problem.RequestError;
import io.drover.model.problem.RequestException;
import io.drover.model.text.NameMatch;
import io.drover.platform.backup.BackupFile;
import io.drover.platform.update.Interruption;
import io.drover.proto.v1.CancelMaintenanceResponse;
import io.drover.proto.v1.ClusterServiceGrpc;
import io.drover.proto.v1.GetBackupResponse;
import io.drover.proto.v1.GetOperationResponse;
import io.drover.proto.v1.GetQuorumResponse;
import io.drover.proto.v1.GetStatusRequest;
import io.drover.proto.v1.GetStatusResponse;
import io.drover.proto.v1.ListOperationsRequest;
import io.drover.proto.v1.ListOperationsResponse;
import io.drover.proto.v1.MaintenanceRecord;
import io.drover.proto.v1.OperationState;
import io.drover.proto.v1.PauseMaintenanceResponse;
import io.drover.proto.v1.RequestContext;
import io.drover.proto.v1.SetMaintenanceRequest;
import io.drover.proto.v1.SetVmRequest;
import io.drover.proto.v1.SetVmResponse;
import io.drover.proto.v1.WatchEventsResponse;
import io.drover.proto.v1.WatchOperationRequest;
import io.drover.proto.v1.WatchOperationResponse;
import io.drover.tls.CertificateLedger;
import io.grpc.BindableService;
import io.grpc.MethodDescriptor;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.ServerCalls;
import io.grpc.stub.ServerCalls.UnaryMethod;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The operator service. Status, events and uptime are served by every node, all else by the coordinator. Thread-safe. */
public final class ClusterServiceServer implements BindableService {
    private static final Duration FORWARD_LIMIT = Duration.ofSeconds(30);

    /** Short, because a node can answer by itself. */
    private static final Duration STATUS_LIMIT = Duration.ofSeconds(3);

    /** Of each kind. With two, one that waits for a silent host does not hold up the rest. */
    private static final int QUERIES_AT_ONCE = 2;

    private final ClusterAccess cluster;
    private final FirstAnswers answers;
    private final Map<MethodDescriptor<?, ?>, UnaryMethod<?, ?>> unary = new HashMap<>();
    private final ServerServiceDefinition.Builder service =
            ServerServiceDefinition.builder(ClusterServiceGrpc.getServiceDescriptor());

    public ClusterServiceServer(
            ClusterAccess cluster,
            EventFeed events,
            HistoryQueries history,
            IntegrationCalls integrations,
            Supplier<Optional<CertificateLedger>> ledger,
            InstantSource clock) {
        this.cluster = cluster;
        this.answers = new FirstAnswers(cluster);
        change(ClusterServiceGrpc.getMigrateVmMethod(), new VmMoves(cluster)::migrate);
        VmDiscovery discovery = new VmDiscovery(cluster);
        query(
                ClusterServiceGrpc.getDiscoverVmsMethod(),
                request -> discovery.discover(request.getNode()).thenApply(AdoptionCodec::toProto));
        change(ClusterServiceGrpc.getAddVmMethod(), new VmAdoption(cluster, discovery)::add);
        change(ClusterServiceGrpc.getSetVmMethod(), this::setVm);
        VmWishes wishes = new VmWishes(cluster, discovery);
        coordinate(ClusterServiceGrpc.getAddVmsMethod(), wishes::add);
        coordinate(ClusterServiceGrpc.getSetVmsMethod(), wishes::set);
        coordinate(ClusterServiceGrpc.getRemoveVmsMethod(), wishes::remove);
        coordinate(ClusterServiceGrpc.getStartVmsMethod(), wishes::start);
        coordinate(ClusterServiceGrpc.getStopVmsMethod(), wishes::stop);
        coordinate(ClusterServiceGrpc.getRestartVmsMethod(), wishes::restart);
        coordinate(ClusterServiceGrpc.getMigrateVmsMethod(), wishes::migrate);
        change(
                ClusterServiceGrpc.getSetIntegrationMethod(),
                request -> integrations.set(RequestCodec.context(request.getContext()), request));
        change(
                ClusterServiceGrpc.getRemoveIntegrationMethod(),
                request -> integrations.remove(RequestCodec.context(request.getContext()), request));
        change(
                ClusterServiceGrpc.getPauseMaintenanceMethod(),
                request -> AnswerThreads.build(() -> PauseMaintenanceResponse.newBuilder()
                        .addEffects(interrupt(request.getContext(), Interruption::pause))
                        .build()));
        change(
                ClusterServiceGrpc.getCancelMaintenanceMethod(),
                request -> AnswerThreads.build(() -> CancelMaintenanceResponse.newBuilder()
                        .addEffects(interrupt(request.getContext(), Interruption::cancel))
                        .build()));
        RequestCodec.methods().stream()
                .filter(method -> !unary.containsKey(method))
                .forEach(this::decide);
        addQueries(history);
        query(
                ClusterServiceGrpc.getPlanEvictionMethod(),
                request -> cluster.withView(view -> EvictionPlans.of(view, ledger.get(), request)));
        add(
                ClusterServiceGrpc.getParseTimeMethod(),
                (request, out) -> Observers.answer(TimeQuery.answer(request, clock.instant()), out));
        add(ClusterServiceGrpc.getGetStatusMethod(), this::status);
        add(ClusterServiceGrpc.getListEventsMethod(), (request, out) -> {
            Paging paging = new Paging(request.getPageSize(), request.getPageToken());
            Observers.answer(events.list(request, cluster.peers()).thenApply(paging::of), out);
        });
        IncidentQuery incidents = new IncidentQuery(cluster, events, history);
        Turns incidentTurns = new Turns();
        add(
                ClusterServiceGrpc.getGetIncidentMethod(),
                (request, out) ->
                        Observers.answer(incidentTurns.compute(() -> incidents.answer(request, wholeStatus())), out));
        service.addMethod(
                ClusterServiceGrpc.getWatchOperationMethod(), ServerCalls.asyncServerStreamingCall(this::watch));
        service.addMethod(
                ClusterServiceGrpc.getWatchEventsMethod(),
                ServerCalls.asyncServerStreamingCall((request, out) ->
                        events.watch(request, cluster::peers, (ServerCallStreamObserver<WatchEventsResponse>) out)));
    }

    @Override
    public ServerServiceDefinition bindService() {
        return service.build();
    }

    /** Answers a unary call from within this process, as it would one from the network. */
    @SuppressWarnings("unchecked") // add pairs each method with a handler of its types
    public <Q, R> void call(MethodDescriptor<Q, R> method, Q request, StreamObserver<R> out) {
        ((UnaryMethod<Q, R>) Objects.requireNonNull(unary.get(method))).invoke(request, out);
    }

    private void addQueries(HistoryQueries history) {
        query(ClusterServiceGrpc.getGetCapacityMethod(), request -> cluster.capacity());
        query(
                ClusterServiceGrpc.getGetConfigMethod(),
                request -> request.getForBackup()
                        ? cluster.config()
                        : cluster.config().thenApply(ConfigResponses::withoutSecrets));
        query(ClusterServiceGrpc.getExplainVmMethod(), request -> cluster.explain(request.getVm()));

        queryAnyNode(ClusterServiceGrpc.getGetAvailabilityMethod(), history::uptime);
        query(ClusterServiceGrpc.getGetLoadMethod(), history::load);
        query(ClusterServiceGrpc.getGetBackupMethod(), request -> backup());
        coordinate(ClusterServiceGrpc.getGetQuorumMethod(), request -> quorum());
        query(ClusterServiceGrpc.getListOperationsMethod(), this::operations);
        query(ClusterServiceGrpc.getGetOperationMethod(), request -> operation(request.getId()));
    }

    private <Q, R> void add(MethodDescriptor<Q, R> method, UnaryMethod<Q, R> handler) {
        unary.put(method, handler);
        service.addMethod(method, ServerCalls.asyncUnaryCall(handler));
    }

    private <Q, R> void coordinate(MethodDescriptor<Q, R> method, Function<Q, CompletionStage<R>> here) {
        add(
                method,
                (request, out) -> Forwarding.toCoordinator(
                        cluster,
                        method,
                        request,
                        Optional.of(FORWARD_LIMIT),
                        out,
                        () -> Observers.answer(here.apply(request), out)));
    }

    /** Answers the calls of one method in turns, so that many callers need no more memory than a few. */
    private <Q, R> void query(MethodDescriptor<Q, R> method, Function<Q, CompletionStage<R>> here) {
        Turns turns = new Turns(QUERIES_AT_ONCE);
        coordinate(method, request -> turns.next(() -> here.apply(request)));
    }

    /** Like {@link #query}, but a node that reaches no coordinator answers from what it knows. */
    private <Q, R> void queryAnyNode(MethodDescriptor<Q, R> method, Function<Q, CompletionStage<R>> here) {
        Turns turns = new Turns(QUERIES_AT_ONCE);
        add(method, (request, out) -> {
            Runnable answerHere = () -> Observers.answer(turns.next(() -> here.apply(request)), out);
            StreamObserver<R> orHere = Observers.of(
                    out::onNext,
                    failure -> {
                        if (Status.fromThrowable(failure).getCode() == Status.Code.UNAVAILABLE) {
                            answerHere.run();
                        } else {
                            out.onError(failure);
                        }
                    },
                    out::onCompleted);
            Forwarding.toCoordinator(cluster, method, request, Optional.of(FORWARD_LIMIT), orHere, answerHere);
        });
    }

    /** Serves a call that changes something. Its message has a {@link RequestContext}. */
    private <Q, R extends Message> void change(MethodDescriptor<Q, R> method, Function<Q, CompletionStage<R>> here) {
        Function<String, CompletionStage<Boolean>> hasBegun = id -> cluster.withView(view -> Intake.hasBegun(view, id));
        coordinate(
                method, request -> answers.of(method, request, () -> ConfirmedPreviews.check(request, hasBegun, here)));
    }

    private <Q, R extends Message> void decide(MethodDescriptor<Q, R> method) {
        change(
                method,
                request -> cluster.submit(RequestCodec.read(method, request))
                        .thenApply(done -> ChangeResponses.of(method, done)));
    }

    private CompletionStage<GetStatusResponse> wholeStatus() {
        CompletableFuture<GetStatusResponse> now = new CompletableFuture<>();
        status(GetStatusRequest.getDefaultInstance(), Observers.completing(now));
        return now;
    }

    private void status(GetStatusRequest request, StreamObserver<GetStatusResponse> out) {
        Paging paging = new Paging(request.getPageSize(), request.getPageToken());
        StreamObserver<GetStatusResponse> orLastKnown = Observers.of(
                out::onNext,
                failure -> {
                    Status.Code code = Status.fromThrowable(failure).getCode();
                    if (code == Status.Code.INVALID_ARGUMENT || code == Status.Code.RESOURCE_EXHAUSTED) {
                        out.onError(failure);
                    } else {
                        Observers.answer(cluster.lastKnown().thenApply(paging::of), out);
                    }
                },
                out::onCompleted);
        Forwarding.toCoordinator(
                cluster,
                ClusterServiceGrpc.getGetStatusMethod(),
                request,
                Optional.of(STATUS_LIMIT),
                orLastKnown,
                () -> Observers.answer(statusHere(request).thenApply(paging::of), orLastKnown));
    }

    private CompletionStage<GetStatusResponse> statusHere(GetStatusRequest request) {
        if (!request.hasOnly()) {
            return cluster.status();
        }
        Set<String> wanted = request.getOnly().getNamesList().stream()
                .flatMap(name -> Stream.of(name, VmId.of(name).value()))
                .map(NameMatch::fold)
                .collect(Collectors.toSet());
        return cluster.status(vm -> !wanted.isEmpty() && wanted.contains(NameMatch.fold(vm.value())));
    }

    private void watch(WatchOperationRequest request, StreamObserver<WatchOperationResponse> out) {
        PacedStream<WatchOperationResponse> stream =
                new PacedStream<>((ServerCallStreamObserver<WatchOperationResponse>) out, PacedStream.STALL_TIMEOUT);
        Runnable here = () -> stream.onEnd(cluster.watch(
                RequestCodec.operation(request.getId()),
                stream::latest,
                failure -> failure.ifPresentOrElse(stream::fail, stream::end))::close);
        Forwarding.toCoordinator(
                cluster,
                ClusterServiceGrpc.getWatchOperationMethod(),
                request,
                Optional.empty(),
                Observers.of(stream::latest, stream::fail, stream::end),
                here);
    }

    private CompletionStage<SetVmResponse> setVm(SetVmRequest request) {
        return cluster.submit(RequestCodec.read(ClusterServiceGrpc.getSetVmMethod(), request))
                .thenCompose(done -> cluster.vm(request.getVm()).thenApply(vm -> {
                    SetVmResponse.Builder response = SetVmResponse.newBuilder().addAllEffects(done.effects());
                    vm.ifPresent(response::setVm);
                    return response.build();
                }));
    }

    /** Pauses or cancels the rolling update, and returns a sentence about the effect. Blocks. */
    private String interrupt(RequestContext context, Function<MaintenanceRecord, Interruption> how) {
        MaintenanceRecord run = await(cluster.config()).getMaintenance();
        if (run.getPendingCount() == 0) {
            throw new RequestException(
                    RequestError.of(ErrorKind.REFUSED, "nothing was changed", "no rolling update is in progress"));
        }
        Interruption interruption = how.apply(run);
        SetMaintenanceRequest request = SetMaintenanceRequest.newBuilder()
                .setContext(context)
                .setMaintenance(interruption.next().toBuilder().setRevision(run.getRevision() + 1))
                .build();
        await(cluster.submit(RequestCodec.read(ClusterServiceGrpc.getSetMaintenanceMethod(), request)));
        return interruption.effect();
    }

    private CompletionStage<GetBackupResponse> backup() {
        return cluster.status()
                .thenCombine(cluster.config(), BackupFile::of)
                .thenApply(backup -> GetBackupResponse.newBuilder()
                        .setText(BackupFile.text(backup))
                        .setVms(backup.getVmsCount())
                        .build());
    }

    private CompletionStage<GetQuorumResponse> quorum() {
        return cluster.status(vm -> false)
                .thenApply(status -> GetQuorumResponse.newBuilder()
                        .setQuorum(status.getQuorum())
                        .build());
    }

    private CompletionStage<ListOperationsResponse> operations(ListOperationsRequest request) {
        Paging paging = new Paging(request.getPageSize(), request.getPageToken());
        return cluster.operations()
                .thenApply(all -> ListOperationsResponse.newBuilder()
                        .addAllOperations(all.stream()
                                .filter(operation -> !request.getRunningOnly()
                                        || operation.getState() == OperationState.OPERATION_STATE_RUNNING)
                                .toList())
                        .build())
                .thenApply(paging::of);
    }

    private CompletionStage<GetOperationResponse> operation(String id) {
        return cluster.operation(RequestCodec.operation(id))
                .thenApply(found -> GetOperationResponse.newBuilder()
                        .setOperation(found.orElseThrow(() -> new RequestException(RequestError.of(
                                        ErrorKind.USAGE,
                                        "there is no operation '" + id + "'",
                                        "it never existed, or it ended too long ago",
                                        "drover op list")
                                .coded(RefusalCode.NO_SUCH_OPERATION))))
                        .build());
    }
}
