package io.drover.cli;

import io.drover.api.Observers;
import io.drover.api.ProblemTrailer;
import io.drover.proto.v1.AddRuleRequest;
import io.drover.proto.v1.AddRuleResponse;
import io.drover.proto.v1.AddVmRequest;
import io.drover.proto.v1.AddVmResponse;
import io.drover.proto.v1.AddVmsRequest;
import io.drover.proto.v1.AddVoterRequest;
import io.drover.proto.v1.AddVoterResponse;
import io.drover.proto.v1.ArmRequest;
import io.drover.proto.v1.ArmResponse;
import io.drover.proto.v1.CancelOperationRequest;
import io.drover.proto.v1.CancelOperationResponse;
import io.drover.proto.v1.CancelVmRequest;
import io.drover.proto.v1.CancelVmResponse;
import io.drover.proto.v1.ClearQuarantineRequest;
import io.drover.proto.v1.ClearQuarantineResponse;
import io.drover.proto.v1.ClusterServiceGrpc;
import io.drover.proto.v1.CompatibilityReport;
import io.drover.proto.v1.ConfirmNodeDeadRequest;
import io.drover.proto.v1.ConfirmNodeDeadResponse;
import io.drover.proto.v1.DisarmRequest;
import io.drover.proto.v1.DisarmResponse;
import io.drover.proto.v1.DiscoverVmsRequest;
import io.drover.proto.v1.DiscoverVmsResponse;
import io.drover.proto.v1.DrainNodeRequest;
import io.drover.proto.v1.DrainNodeResponse;
import io.drover.proto.v1.EvacuateNodeRequest;
import io.drover.proto.v1.EvacuateNodeResponse;
import io.drover.proto.v1.Event;
import io.drover.proto.v1.ExplainVmRequest;
import io.drover.proto.v1.ExplainVmResponse;
import io.drover.proto.v1.FailOverReplicasRequest;
import io.drover.proto.v1.FailOverReplicasResponse;
import io.drover.proto.v1.FenceNodeRequest;
import io.drover.proto.v1.FenceNodeResponse;
import io.drover.proto.v1.GetCapacityRequest;
import io.drover.proto.v1.GetCapacityResponse;
import io.drover.proto.v1.GetConfigRequest;
import io.drover.proto.v1.GetConfigResponse;
import io.drover.proto.v1.GetOperationRequest;
import io.drover.proto.v1.GetOperationResponse;
import io.drover.proto.v1.GetQuorumRequest;
import io.drover.proto.v1.GetQuorumResponse;
import io.drover.proto.v1.GetStatusRequest;
import io.drover.proto.v1.GetStatusResponse;
import io.drover.proto.v1.ListEventsRequest;
import io.drover.proto.v1.ListEventsResponse;
import io.drover.proto.v1.ListOperationsRequest;
import io.drover.proto.v1.ListOperationsResponse;
import io.drover.proto.v1.MigrateVmRequest;
import io.drover.proto.v1.MigrateVmResponse;
import io.drover.proto.v1.OperationRecord;
import io.drover.proto.v1.Plan;
import io.drover.proto.v1.Problem;
import io.drover.proto.v1.ProblemKind;
import io.drover.proto.v1.QuorumStatus;
import io.drover.proto.v1.RemoveNodeRequest;
import io.drover.proto.v1.RemoveNodeResponse;
import io.drover.proto.v1.RemoveRuleRequest;
import io.drover.proto.v1.RemoveRuleResponse;
import io.drover.proto.v1.RemoveVmRequest;
import io.drover.proto.v1.RemoveVmResponse;
import io.drover.proto.v1.RemoveVmsRequest;
import io.drover.proto.v1.RemoveVoterRequest;
import io.drover.proto.v1.RemoveVoterResponse;
import io.drover.proto.v1.ReplicaRecovery;
import io.drover.proto.v1.ResumeNodeRequest;
import io.drover.proto.v1.ResumeNodeResponse;
import io.drover.proto.v1.SetConfigRequest;
import io.drover.proto.v1.SetConfigResponse;
import io.drover.proto.v1.SetVmRequest;
import io.drover.proto.v1.SetVmResponse;
import io.drover.proto.v1.SetVmsRequest;
import io.drover.proto.v1.StartVmRequest;
import io.drover.proto.v1.StartVmResponse;
import io.drover.proto.v1.StartVmsRequest;
import io.drover.proto.v1.StopVmRequest;
import io.drover.proto.v1.StopVmResponse;
import io.drover.proto.v1.StopVmsRequest;
import io.drover.proto.v1.TestReplicasRequest;
import io.drover.proto.v1.TestReplicasResponse;
import io.drover.proto.v1.VmResult;
import io.drover.proto.v1.VmResults;
import io.drover.proto.v1.VmState;
import io.drover.proto.v1.VmStatus;
import io.drover.proto.v1.WatchEventsRequest;
import io.drover.proto.v1.WatchEventsResponse;
import io.drover.proto.v1.WatchOperationRequest;
import io.drover.proto.v1.WatchOperationResponse;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.protobuf.ProtoUtils;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** An agent that answers what a test wants, over real gRPC on the loopback address. */
public final class FakeCluster extends ClusterServiceGrpc.ClusterServiceImplBase implements AutoCloseable {
    private final Server server;
    private final String address;
    private final List<Object> requests = new ArrayList<>();
    private final Queue<StatusRuntimeException> refusals = new ArrayDeque<>();
    private Class<?> refusable = Object.class;
    private GetStatusResponse status = GetStatusResponse.getDefaultInstance();
    private OperationRecord operation = OperationRecord.getDefaultInstance();
    private Plan plan = Plan.getDefaultInstance();
    private Optional<CompatibilityReport> report = Optional.empty();
    private List<WatchOperationResponse> pictures = List.of();
    private List<Event> events = List.of();
    private DiscoverVmsResponse discovered = DiscoverVmsResponse.getDefaultInstance();
    private final Queue<List<ReplicaRecovery>> previews = new ArrayDeque<>();
    private boolean breakWatch;
    private boolean holdWatch;

    static final String EFFECT = "it is changed as requested";

    private QuorumStatus quorum = AdministrationSamples.quorum();

    volatile GetCapacityResponse capacity = GetCapacityResponse.getDefaultInstance();

    public FakeCluster() throws IOException {
        this(0);
    }

    public FakeCluster(int port) throws IOException {
        server = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), port))
                .addService(this)
                .build()
                .start();
        address = "127.0.0.1:" + server.getPort();
    }

    public String address() {
        return address;
    }

    public synchronized FakeCluster status(GetStatusResponse status) {
        this.status = status;
        return this;
    }

    synchronized FakeCluster operation(OperationRecord operation) {
        this.operation = operation;
        return this;
    }

    synchronized FakeCluster plan(Plan plan) {
        this.plan = plan;
        return this;
    }

    /** What hosts say about the dry run of a move. */
    synchronized FakeCluster report(CompatibilityReport report) {
        this.report = Optional.of(report);
        return this;
    }

    synchronized FakeCluster pictures(WatchOperationResponse... pictures) {
        this.pictures = List.of(pictures);
        return this;
    }

    synchronized FakeCluster events(Event... events) {
        this.events = List.of(events);
        return this;
    }

    /** A watch breaks off after its pictures, as when the agent is killed. */
    synchronized FakeCluster breakWatch() {
        breakWatch = true;
        return this;
    }

    /** A watch stays open after its pictures. */
    synchronized FakeCluster holdWatch() {
        holdWatch = true;
        return this;
    }

    /** The next call is refused with this problem; called twice, so are the next two. */
    synchronized FakeCluster refuse(Status status, ProblemKind kind, String what, String why, String... remedies) {
        Problem problem = Problem.newBuilder()
                .setKind(kind)
                .setWhat(what)
                .setWhy(why)
                .addAllRemedies(List.of(remedies))
                .build();
        Metadata trailers = new Metadata();
        trailers.put(
                Metadata.Key.of("drover-problem-bin", ProtoUtils.metadataMarshaller(Problem.getDefaultInstance())),
                problem);
        refusals.add(status.asRuntimeException(trailers));
        return this;
    }

    /** Refusals wait for a request of this kind. */
    synchronized FakeCluster atNext(Class<?> request) {
        refusable = request;
        return this;
    }

    synchronized FakeCluster refuseBare(Status status) {
        refusals.add(status.asRuntimeException());
        return this;
    }

    synchronized List<Object> requests() {
        return List.copyOf(requests);
    }

    <T> List<T> requests(Class<T> type) {
        return requests().stream().filter(type::isInstance).map(type::cast).toList();
    }

    @Override
    public void close() {
        server.shutdownNow();
    }

    @Override
    public void getStatus(GetStatusRequest request, StreamObserver<GetStatusResponse> observer) {
        answer(request, observer, () -> status);
    }

    @Override
    public void drainNode(DrainNodeRequest request, StreamObserver<DrainNodeResponse> observer) {
        answer(
                request,
                observer,
                () -> DrainNodeResponse.newBuilder()
                        .setOperation(unlessDry(request.getContext().getDryRun()))
                        .setPlan(plan)
                        .build());
    }

    @Override
    public void resumeNode(ResumeNodeRequest request, StreamObserver<ResumeNodeResponse> observer) {
        answer(
                request,
                observer,
                () -> ResumeNodeResponse.newBuilder()
                        .setOperation(unlessDry(request.getContext().getDryRun()))
                        .setPlan(plan)
                        .build());
    }

    @Override
    public void evacuateNode(EvacuateNodeRequest request, StreamObserver<EvacuateNodeResponse> observer) {
        answer(
                request,
                observer,
                () -> EvacuateNodeResponse.newBuilder()
                        .setOperation(unlessDry(request.getContext().getDryRun()))
                        .setPlan(plan)
                        .build());
    }

    @Override
    public void addVm(AddVmRequest request, StreamObserver<AddVmResponse> observer) {
        answer(request, observer, () -> {
            VmStatus vm = VmStatus.newBuilder()
                    .setName(request.getSpec().getName())
                    .setState(VmState.VM_STATE_RUNNING)
                    .setDesired(request.getDesired())
                    .setNode(request.getNode())
                    .setMemory(request.getSpec().getMemory())
                    .setCpus(request.getSpec().getCpus())
                    .setSpec(request.getSpec())
                    .build();
            status = status.toBuilder().addVms(vm).build();
            return AddVmResponse.newBuilder().setVm(vm).build();
        });
    }

    /** The VMs that the hosts have. */
    synchronized FakeCluster discovered(DiscoverVmsResponse discovered) {
        this.discovered = discovered;
        return this;
    }

    @Override
    public synchronized void discoverVms(DiscoverVmsRequest request, StreamObserver<DiscoverVmsResponse> observer) {
        observer.onNext(discovered);
        observer.onCompleted();
    }

    @Override
    public void removeVm(RemoveVmRequest request, StreamObserver<RemoveVmResponse> observer) {
        answer(request, observer, RemoveVmResponse::getDefaultInstance);
    }

    @Override
    public void startVm(StartVmRequest request, StreamObserver<StartVmResponse> observer) {
        answer(
                request,
                observer,
                () -> StartVmResponse.newBuilder().setOperation(operation).build());
    }

    @Override
    public void stopVm(StopVmRequest request, StreamObserver<StopVmResponse> observer) {
        answer(request, observer, () -> {
            GetStatusResponse.Builder next = status.toBuilder();
            next.getVmsBuilderList().stream()
                    .filter(vm -> vm.getName().equals(request.getVm()))
                    .forEach(vm -> vm.setState(VmState.VM_STATE_OFF));
            status = next.build();
            return StopVmResponse.newBuilder().setOperation(operation).build();
        });
    }

    @Override
    public void migrateVm(MigrateVmRequest request, StreamObserver<MigrateVmResponse> observer) {
        answer(request, observer, () -> {
            MigrateVmResponse.Builder answer = MigrateVmResponse.newBuilder()
                    .setOperation(unlessDry(request.getContext().getDryRun()))
                    .setPlan(plan);
            report.filter(said -> request.getContext().getDryRun()).ifPresent(answer::setReport);
            return answer.build();
        });
    }

    @Override
    public void cancelVm(CancelVmRequest request, StreamObserver<CancelVmResponse> observer) {
        answer(
                request,
                observer,
                () -> CancelVmResponse.newBuilder().setOperation(operation).build());
    }

    @Override
    public void listOperations(ListOperationsRequest request, StreamObserver<ListOperationsResponse> observer) {
        answer(
                request,
                observer,
                () -> ListOperationsResponse.newBuilder()
                        .addOperations(operation)
                        .build());
    }

    @Override
    public void getOperation(GetOperationRequest request, StreamObserver<GetOperationResponse> observer) {
        answer(
                request,
                observer,
                () -> GetOperationResponse.newBuilder().setOperation(operation).build());
    }

    @Override
    public void cancelOperation(CancelOperationRequest request, StreamObserver<CancelOperationResponse> observer) {
        answer(
                request,
                observer,
                () -> CancelOperationResponse.newBuilder()
                        .setOperation(operation)
                        .build());
    }

    @Override
    public synchronized void watchOperation(
            WatchOperationRequest request, StreamObserver<WatchOperationResponse> observer) {
        requests.add(request);
        if (!refusals.isEmpty()) {
            observer.onError(refusals.remove());
            return;
        }
        pictures.forEach(observer::onNext);
        if (breakWatch) {
            observer.onError(Status.UNAVAILABLE.asRuntimeException());
        } else if (!holdWatch) {
            observer.onCompleted();
        }
    }

    @Override
    public void listEvents(ListEventsRequest request, StreamObserver<ListEventsResponse> observer) {
        answer(
                request,
                observer,
                () -> ListEventsResponse.newBuilder()
                        .addAllEvents(events)
                        .addSilentNodes("node3")
                        .build());
    }

    @Override
    public synchronized void watchEvents(WatchEventsRequest request, StreamObserver<WatchEventsResponse> observer) {
        requests.add(request);
        if (!refusals.isEmpty()) {
            observer.onError(refusals.remove());
            return;
        }
        events.forEach(event ->
                observer.onNext(WatchEventsResponse.newBuilder().setEvent(event).build()));
        if (!holdWatch) {
            observer.onError(Status.UNAVAILABLE.asRuntimeException());
        }
    }

    private OperationRecord unlessDry(boolean dryRun) {
        return dryRun ? OperationRecord.getDefaultInstance() : operation;
    }

    synchronized <T> void answer(Object request, StreamObserver<T> observer, Supplier<T> answer) {
        requests.add(request);
        if (!refusals.isEmpty() && refusable.isInstance(request)) {
            observer.onError(refusals.remove());
            return;
        }
        observer.onNext(answer.get());
        observer.onCompleted();
    }

    synchronized void quorum(QuorumStatus quorum) {
        this.quorum = quorum;
    }

    private static List<String> effects(boolean dryRun) {
        return dryRun ? List.of() : List.of(EFFECT);
    }

    @Override
    public void fenceNode(FenceNodeRequest request, StreamObserver<FenceNodeResponse> observer) {
        List<String> effects = effects(request.getContext().getDryRun());
        answer(
                request,
                observer,
                () -> FenceNodeResponse.newBuilder().addAllEffects(effects).build());
    }

    @Override
    public void confirmNodeDead(ConfirmNodeDeadRequest request, StreamObserver<ConfirmNodeDeadResponse> observer) {
        List<String> effects = effects(request.getContext().getDryRun());
        answer(
                request,
                observer,
                () -> ConfirmNodeDeadResponse.newBuilder()
                        .addAllEffects(effects)
                        .build());
    }

    @Override
    public void clearQuarantine(ClearQuarantineRequest request, StreamObserver<ClearQuarantineResponse> observer) {
        List<String> effects = effects(request.getContext().getDryRun());
        answer(
                request,
                observer,
                () -> ClearQuarantineResponse.newBuilder()
                        .addAllEffects(effects)
                        .build());
    }

    @Override
    public void removeNode(RemoveNodeRequest request, StreamObserver<RemoveNodeResponse> observer) {
        List<String> effects = effects(request.getContext().getDryRun());
        answer(
                request,
                observer,
                () -> RemoveNodeResponse.newBuilder().addAllEffects(effects).build());
    }

    @Override
    public void addVoter(AddVoterRequest request, StreamObserver<AddVoterResponse> observer) {
        List<String> effects = effects(request.getContext().getDryRun());
        answer(
                request,
                observer,
                () -> AddVoterResponse.newBuilder().addAllEffects(effects).build());
    }

    @Override
    public void removeVoter(RemoveVoterRequest request, StreamObserver<RemoveVoterResponse> observer) {
        List<String> effects = effects(request.getContext().getDryRun());
        answer(
                request,
                observer,
                () -> RemoveVoterResponse.newBuilder().addAllEffects(effects).build());
    }

    @Override
    public void arm(ArmRequest request, StreamObserver<ArmResponse> observer) {
        List<String> effects = effects(request.getContext().getDryRun());
        answer(
                request,
                observer,
                () -> ArmResponse.newBuilder().addAllEffects(effects).build());
    }

    @Override
    public void disarm(DisarmRequest request, StreamObserver<DisarmResponse> observer) {
        List<String> effects = effects(request.getContext().getDryRun());
        answer(
                request,
                observer,
                () -> DisarmResponse.newBuilder().addAllEffects(effects).build());
    }

    @Override
    public void setConfig(SetConfigRequest request, StreamObserver<SetConfigResponse> observer) {
        List<String> effects = effects(request.getContext().getDryRun());
        answer(
                request,
                observer,
                () -> SetConfigResponse.newBuilder().addAllEffects(effects).build());
    }

    @Override
    public void addRule(AddRuleRequest request, StreamObserver<AddRuleResponse> observer) {
        List<String> effects = List.of(EFFECT);
        answer(
                request,
                observer,
                () -> AddRuleResponse.newBuilder().addAllEffects(effects).build());
    }

    @Override
    public void removeRule(RemoveRuleRequest request, StreamObserver<RemoveRuleResponse> observer) {
        List<String> effects = effects(request.getContext().getDryRun());
        answer(
                request,
                observer,
                () -> RemoveRuleResponse.newBuilder().addAllEffects(effects).build());
    }

    @Override
    public void setVm(SetVmRequest request, StreamObserver<SetVmResponse> observer) {
        List<String> effects = effects(request.getContext().getDryRun());
        answer(
                request,
                observer,
                () -> SetVmResponse.newBuilder().addAllEffects(effects).build());
    }

    @Override
    public void getQuorum(GetQuorumRequest request, StreamObserver<GetQuorumResponse> observer) {
        answer(
                request,
                observer,
                () -> GetQuorumResponse.newBuilder().setQuorum(quorum).build());
    }

    @Override
    public void getCapacity(GetCapacityRequest request, StreamObserver<GetCapacityResponse> observer) {
        answer(request, observer, () -> capacity);
    }

    @Override
    public void getConfig(GetConfigRequest request, StreamObserver<GetConfigResponse> observer) {
        answer(request, observer, AdministrationSamples::config);
    }

    @Override
    public void explainVm(ExplainVmRequest request, StreamObserver<ExplainVmResponse> observer) {
        answer(request, observer, AdministrationSamples::explanation);
    }

    /** Each call about replicas takes the next of these previews; the last one stays. */
    synchronized FakeCluster replicas(ReplicaRecovery... preview) {
        previews.add(List.of(preview));
        return this;
    }

    private List<ReplicaRecovery> nextPreview() {
        return previews.size() > 1 ? previews.remove() : previews.element();
    }

    @Override
    public void failOverReplicas(FailOverReplicasRequest request, StreamObserver<FailOverReplicasResponse> observer) {
        answer(
                request,
                observer,
                () -> FailOverReplicasResponse.newBuilder()
                        .setOperation(unlessDry(request.getContext().getDryRun()))
                        .addAllReplicas(nextPreview())
                        .build());
    }

    @Override
    public void testReplicas(TestReplicasRequest request, StreamObserver<TestReplicasResponse> observer) {
        answer(
                request,
                observer,
                () -> TestReplicasResponse.newBuilder()
                        .setOperation(unlessDry(request.getContext().getDryRun()))
                        .addAllReplicas(nextPreview())
                        .build());
    }

    @Override
    public void addVms(AddVmsRequest wish, StreamObserver<VmResults> observer) {
        each(
                wish.getVmsList().stream()
                        .map(vm -> vm.toBuilder().setContext(wish.getContext()).build()),
                vm -> vm.getSpec().getName(),
                this::addVm,
                VmResult.Builder::setAdded,
                observer);
    }

    @Override
    public void setVms(SetVmsRequest wish, StreamObserver<VmResults> observer) {
        each(
                wish.getVmsList().stream()
                        .map(vm -> SetVmRequest.newBuilder()
                                .setContext(wish.getContext())
                                .setVm(vm)
                                .putAllValues(wish.getValuesMap())
                                .build()),
                SetVmRequest::getVm,
                this::setVm,
                VmResult.Builder::setChanged,
                observer);
    }

    @Override
    public void removeVms(RemoveVmsRequest wish, StreamObserver<VmResults> observer) {
        each(
                wish.getVmsList().stream()
                        .map(vm -> RemoveVmRequest.newBuilder()
                                .setContext(wish.getContext())
                                .setVm(vm)
                                .build()),
                RemoveVmRequest::getVm,
                this::removeVm,
                VmResult.Builder::setRemoved,
                observer);
    }

    @Override
    public void startVms(StartVmsRequest wish, StreamObserver<VmResults> observer) {
        each(
                wish.getVmsList().stream()
                        .map(vm -> StartVmRequest.newBuilder()
                                .setContext(wish.getContext())
                                .setVm(vm)
                                .build()),
                StartVmRequest::getVm,
                this::startVm,
                VmResult.Builder::setStarted,
                observer);
    }

    @Override
    public void stopVms(StopVmsRequest wish, StreamObserver<VmResults> observer) {
        each(
                wish.getVmsList().stream()
                        .map(vm -> StopVmRequest.newBuilder()
                                .setContext(wish.getContext())
                                .setVm(vm)
                                .setTurnOff(wish.getTurnOff())
                                .build()),
                StopVmRequest::getVm,
                this::stopVm,
                VmResult.Builder::setStopped,
                observer);
    }

    /** Answers a request about several VMs by the calls for one. Any failure but a refusal ends it. */
    private static <Q, R> void each(
            Stream<Q> parts,
            Function<Q, String> name,
            BiConsumer<Q, StreamObserver<R>> single,
            BiConsumer<VmResult.Builder, R> put,
            StreamObserver<VmResults> observer) {
        VmResults.Builder all = VmResults.newBuilder();
        for (Q part : parts.toList()) {
            CompletableFuture<R> answer = new CompletableFuture<>();
            single.accept(part, Observers.completing(answer));
            VmResult.Builder result = all.addResultsBuilder().setVm(name.apply(part));
            if (!answer.isCompletedExceptionally()) {
                put.accept(result, answer.join());
            } else if (Status.fromThrowable(answer.exceptionNow()).getCode() == Status.Code.UNAVAILABLE) {
                observer.onError(answer.exceptionNow());
                return;
            } else {
                result.setRefusal(ProblemTrailer.of(answer.exceptionNow()).orElseThrow());
            }
        }
        observer.onNext(all.setTotal(all.getResultsCount())
                .setDone(all.getResultsCount())
                .build());
        observer.onCompleted();
    }
}
