package io.drover.api;

import io.drover.api.ClusterAccess.Submitted;
import io.drover.engine.coordinator.requests.Request;
import io.drover.model.Problem;
import io.drover.model.ProblemException;
import io.drover.model.ProblemKind;
import io.drover.proto.v1.AddVmRequest;
import io.drover.proto.v1.AddVmResponse;
import io.drover.proto.v1.BalanceRequest;
import io.drover.proto.v1.BalanceResponse;
import io.drover.proto.v1.CancelOperationRequest;
import io.drover.proto.v1.CancelOperationResponse;
import io.drover.proto.v1.CancelVmRequest;
import io.drover.proto.v1.CancelVmResponse;
import io.drover.proto.v1.DrainNodeRequest;
import io.drover.proto.v1.DrainNodeResponse;
import io.drover.proto.v1.EvacuateNodeRequest;
import io.drover.proto.v1.EvacuateNodeResponse;
import io.drover.proto.v1.GetOperationRequest;
import io.drover.proto.v1.GetOperationResponse;
import io.drover.proto.v1.GetStatusRequest;
import io.drover.proto.v1.GetStatusResponse;
import io.drover.proto.v1.ListEventsRequest;
import io.drover.proto.v1.ListEventsResponse;
import io.drover.proto.v1.ListOperationsRequest;
import io.drover.proto.v1.ListOperationsResponse;
import io.drover.proto.v1.MigrateVmRequest;
import io.drover.proto.v1.MigrateVmResponse;
import io.drover.proto.v1.OperationRecord;
import io.drover.proto.v1.OperationState;
import io.drover.proto.v1.RemoveVmRequest;
import io.drover.proto.v1.RemoveVmResponse;
import io.drover.proto.v1.ResumeNodeRequest;
import io.drover.proto.v1.ResumeNodeResponse;
import io.drover.proto.v1.StartVmRequest;
import io.drover.proto.v1.StartVmResponse;
import io.drover.proto.v1.StopVmRequest;
import io.drover.proto.v1.StopVmResponse;
import io.drover.proto.v1.WatchEventsRequest;
import io.drover.proto.v1.WatchEventsResponse;
import io.drover.proto.v1.WatchOperationRequest;
import io.drover.proto.v1.WatchOperationResponse;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.concurrent.TimeUnit;

/**
 * The operator service. Requests that only the coordinator can answer are forwarded to it, at most once. Status
 * requests work even without a coordinator. Thread-safe.
 */
public final class ClusterServiceServer extends ClusterAdministration {
    private final ClusterAccess cluster;
    private final EventFeed events;

    public ClusterServiceServer(ClusterAccess cluster, EventFeed events) {
        super(cluster);
        this.cluster = cluster;
        this.events = events;
    }

    @Override
    public void getStatus(GetStatusRequest request, StreamObserver<GetStatusResponse> out) {
        Paging paging = new Paging(request.getPageSize(), request.getPageToken());
        StreamObserver<GetStatusResponse> orLastKnown = new Passing<>(out) {
            @Override
            public void onError(Throwable failure) {
                if (Status.fromThrowable(failure).getCode() == Status.Code.INVALID_ARGUMENT) {
                    out.onError(failure);
                } else {
                    answer(cluster.lastKnown().thenApply(paging::of), out);
                }
            }
        };
        if (cluster.coordinates()) {
            answer(cluster.status().thenApply(paging::of), orLastKnown);
        } else if (Forwarding.isForwarded() || cluster.coordinator().isEmpty()) {
            answer(cluster.lastKnown().thenApply(paging::of), out);
        } else {
            stub(cluster.coordinator().get())
                    .withDeadlineAfter(3, TimeUnit.SECONDS)
                    .getStatus(request, orLastKnown);
        }
    }

    @Override
    public void drainNode(DrainNodeRequest request, StreamObserver<DrainNodeResponse> out) {
        decide(
                out,
                () -> RequestCodec.drain(request),
                ClusterServiceServer::drained,
                (stub, to) -> stub.drainNode(request, to));
    }

    private static DrainNodeResponse drained(Submitted submitted) {
        DrainNodeResponse.Builder answer =
                DrainNodeResponse.newBuilder().setPlan(RequestCodec.toProto(submitted.plan()));
        submitted.operation().ifPresent(answer::setOperation);
        return answer.build();
    }

    @Override
    public void resumeNode(ResumeNodeRequest request, StreamObserver<ResumeNodeResponse> out) {
        decide(
                out,
                () -> RequestCodec.resume(request),
                submitted -> {
                    ResumeNodeResponse.Builder answer = ResumeNodeResponse.newBuilder()
                            .setPlan(RequestCodec.toProto(submitted.plan()))
                            .addAllNotes(submitted.plan().notes());
                    submitted.operation().ifPresent(answer::setOperation);
                    return answer.build();
                },
                (stub, to) -> stub.resumeNode(request, to));
    }

    @Override
    public void evacuateNode(EvacuateNodeRequest request, StreamObserver<EvacuateNodeResponse> out) {
        decide(
                out,
                () -> RequestCodec.evacuate(request),
                submitted -> {
                    EvacuateNodeResponse.Builder answer =
                            EvacuateNodeResponse.newBuilder().setPlan(RequestCodec.toProto(submitted.plan()));
                    submitted.operation().ifPresent(answer::setOperation);
                    return answer.build();
                },
                (stub, to) -> stub.evacuateNode(request, to));
    }

    @Override
    public void balance(BalanceRequest request, StreamObserver<BalanceResponse> out) {
        decide(
                out,
                () -> new Request.Balance(RequestCodec.context(request.getContext())),
                submitted -> {
                    BalanceResponse.Builder answer = BalanceResponse.newBuilder()
                            .setPlan(RequestCodec.toProto(submitted.plan()))
                            .addAllNotes(submitted.plan().notes());
                    submitted.operation().ifPresent(answer::setOperation);
                    return answer.build();
                },
                (stub, to) -> stub.balance(request, to));
    }

    @Override
    public void addVm(AddVmRequest request, StreamObserver<AddVmResponse> out) {
        coordinate(
                out,
                () -> cluster.submit(RequestCodec.add(request))
                        .thenCompose(submitted -> cluster.vm(request.getSpec().getName()))
                        .thenApply(vm -> {
                            AddVmResponse.Builder answer = AddVmResponse.newBuilder();
                            vm.ifPresent(answer::setVm);
                            return answer.build();
                        }),
                (stub, to) -> stub.addVm(request, to));
    }

    @Override
    public void removeVm(RemoveVmRequest request, StreamObserver<RemoveVmResponse> out) {
        decide(
                out,
                () -> RequestCodec.remove(request),
                submitted -> RemoveVmResponse.getDefaultInstance(),
                (stub, to) -> stub.removeVm(request, to));
    }

    @Override
    public void startVm(StartVmRequest request, StreamObserver<StartVmResponse> out) {
        decide(
                out,
                () -> RequestCodec.start(request),
                submitted -> StartVmResponse.newBuilder()
                        .setOperation(operationOf(submitted))
                        .build(),
                (stub, to) -> stub.startVm(request, to));
    }

    @Override
    public void stopVm(StopVmRequest request, StreamObserver<StopVmResponse> out) {
        decide(
                out,
                () -> RequestCodec.stop(request),
                submitted -> StopVmResponse.newBuilder()
                        .setOperation(operationOf(submitted))
                        .build(),
                (stub, to) -> stub.stopVm(request, to));
    }

    @Override
    public void migrateVm(MigrateVmRequest request, StreamObserver<MigrateVmResponse> out) {
        coordinate(out, () -> new VmMoves(cluster).migrate(request), (stub, to) -> stub.migrateVm(request, to));
    }

    @Override
    public void cancelVm(CancelVmRequest request, StreamObserver<CancelVmResponse> out) {
        decide(
                out,
                () -> RequestCodec.cancel(request),
                submitted -> CancelVmResponse.newBuilder()
                        .setOperation(operationOf(submitted))
                        .build(),
                (stub, to) -> stub.cancelVm(request, to));
    }

    @Override
    public void cancelOperation(CancelOperationRequest request, StreamObserver<CancelOperationResponse> out) {
        decide(
                out,
                () -> RequestCodec.cancel(request),
                submitted -> CancelOperationResponse.newBuilder()
                        .setOperation(operationOf(submitted))
                        .build(),
                (stub, to) -> stub.cancelOperation(request, to));
    }

    @Override
    public void listOperations(ListOperationsRequest request, StreamObserver<ListOperationsResponse> out) {
        Paging paging = new Paging(request.getPageSize(), request.getPageToken());

        coordinate(
                out,
                () -> cluster.operations()
                        .thenApply(all -> ListOperationsResponse.newBuilder()
                                .addAllOperations(all.stream()
                                        .filter(operation -> !request.getRunningOnly()
                                                || operation.getState() == OperationState.OPERATION_STATE_RUNNING)
                                        .toList())
                                .build())
                        .thenApply(paging::of),
                (stub, to) -> stub.listOperations(request, to));
    }

    @Override
    public void getOperation(GetOperationRequest request, StreamObserver<GetOperationResponse> out) {
        coordinate(
                out,
                () -> cluster.operation(RequestCodec.operation(request.getId()))
                        .thenApply(found -> GetOperationResponse.newBuilder()
                                .setOperation(found.orElseThrow(() -> unknownOperation(request.getId())))
                                .build()),
                (stub, to) -> stub.getOperation(request, to));
    }

    private static ProblemException unknownOperation(String id) {
        return new ProblemException(Problem.of(
                ProblemKind.USAGE,
                "there is no operation '" + id + "'",
                "it never existed, or it ended too long ago",
                "drover op list"));
    }

    @Override
    public void watchOperation(WatchOperationRequest request, StreamObserver<WatchOperationResponse> out) {
        boolean isPassedOn = !cluster.coordinates()
                && !Forwarding.isForwarded()
                && cluster.coordinator().isPresent();
        if (!cluster.coordinates() && !isPassedOn) {
            out.onError(ProblemTrailer.toStatus(noCoordinator()));
            return;
        }
        PacedStream<WatchOperationResponse> stream =
                new PacedStream<>((ServerCallStreamObserver<WatchOperationResponse>) out, PacedStream.PATIENCE);
        if (isPassedOn) {
            stub(cluster.coordinator().get()).watchOperation(request, new PassingLatest<>(stream));
            return;
        }
        ClusterAccess.Subscription subscription = cluster.watch(
                RequestCodec.operation(request.getId()),
                stream::latest,
                failure -> failure.ifPresentOrElse(stream::fail, stream::end));
        stream.onEnd(subscription::close);
    }

    /** Relays another agent's updates on an operation until they end. */
    private static final class PassingLatest<R> implements StreamObserver<R> {
        private final PacedStream<R> out;

        PassingLatest(PacedStream<R> out) {
            this.out = out;
        }

        @Override
        public void onNext(R value) {
            out.latest(value);
        }

        @Override
        public void onError(Throwable failure) {
            out.fail(Forwarding.translated(failure));
        }

        @Override
        public void onCompleted() {
            out.end();
        }
    }

    @Override
    public void listEvents(ListEventsRequest request, StreamObserver<ListEventsResponse> out) {
        Paging paging = new Paging(request.getPageSize(), request.getPageToken());
        answer(events.list(request, cluster.peers()).thenApply(paging::of), out);
    }

    @Override
    public void watchEvents(WatchEventsRequest request, StreamObserver<WatchEventsResponse> out) {
        events.watch(request, cluster::peers, (ServerCallStreamObserver<WatchEventsResponse>) out);
    }

    private static OperationRecord operationOf(Submitted submitted) {
        return submitted.operation().orElse(OperationRecord.getDefaultInstance());
    }
}
