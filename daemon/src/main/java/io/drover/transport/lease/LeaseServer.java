package io.drover.transport.lease;

import io.drover.codec.PolicyCodec;
import io.drover.engine.lease.LeaseVoter;
import io.drover.model.NodeId;
import io.drover.model.node.VoterSet;
import io.drover.node.lease.LocalVoter;
import io.drover.node.lease.Renewal;
import io.drover.node.port.Failures;
import io.drover.node.port.VoterCalls;
import io.drover.platform.messages.Times;
import io.drover.proto.v1.AnnounceRequest;
import io.drover.proto.v1.AnnounceResponse;
import io.drover.proto.v1.LeaseServiceGrpc;
import io.drover.proto.v1.RenewRequest;
import io.drover.proto.v1.RenewResponse;
import io.drover.proto.v1.RevokeRequest;
import io.drover.proto.v1.RevokeResponse;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.time.InstantSource;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A voter's gRPC service. Renewals are answered on the calling thread, other calls once their state is on disk. */
public final class LeaseServer extends LeaseServiceGrpc.LeaseServiceImplBase {
    private static final Logger LOG = LoggerFactory.getLogger(LeaseServer.class);

    private final LocalVoter localVoter;
    private final String cluster;
    private final Supplier<VoterCalls.Sender> self;
    private final InstantSource clock;

    /**
     * Serves one voter.
     *
     * @param self the voter's name, and where else it is reached
     * @param clock the host's clock
     */
    public LeaseServer(LocalVoter localVoter, String cluster, Supplier<VoterCalls.Sender> self, InstantSource clock) {
        this.cluster = cluster;
        this.self = self;
        this.localVoter = localVoter;
        this.clock = clock;
    }

    @Override
    public void renew(RenewRequest request, StreamObserver<RenewResponse> out) {
        if (!request.getCluster().isEmpty() && !request.getCluster().equals(cluster)) {
            out.onError(Status.FAILED_PRECONDITION
                    .withDescription("this is a voter of another cluster")
                    .asRuntimeException());
            return;
        }
        answer(
                out,
                () -> CompletableFuture.completedStage(toProto(localVoter.renew(new VoterCalls.Request(
                        new NodeId(request.getNode()),
                        request.getIncarnation(),
                        request.getVoterSetVersion(),
                        Times.fromProto(request.getDuration()),
                        request.getEarlierOver(),
                        request.hasLongest() ? Optional.of(Times.fromProto(request.getLongest())) : Optional.empty(),
                        PolicyCodec.note(request.getTrouble(), request.getHealth(), request.getJoiningFrom())
                                .byWatchdog(request.getByGuard())
                                .leavingEmpty(request.getLeavingEmpty()))))));
    }

    private RenewResponse toProto(Renewal renewal) {
        VoterCalls.Sender sender = self.get();
        RenewResponse.Builder response = RenewResponse.newBuilder()
                .setVoterSetVersion(renewal.votersVersion())
                .setClock(Times.toProto(clock.instant()))
                .setVoter(sender.voter().value())
                .addAllFurtherAddresses(sender.furtherAddresses())
                .addAllOtherVoters(PolicyCodec.toProto(sender.otherVoters()));
        LeaseVoter.Answer answer = renewal.answer();
        switch (answer) {
            case LeaseVoter.Answer.Granted _ ->
                response.setGranted(true).setDuration(Times.toProto(renewal.promised()));
            case LeaseVoter.Answer.Revoked _ -> response.setRevoked(true).setReason("this incarnation is revoked");
            case LeaseVoter.Answer.OtherVoters other ->
                response.setVoters(PolicyCodec.toProto(other.known()))
                        .setReason("the voters are those of version "
                                + other.known().version());
            case LeaseVoter.Answer.NotVoting not -> response.setReason(not.why());
        }
        return response.build();
    }

    @Override
    public void revoke(RevokeRequest request, StreamObserver<RevokeResponse> out) {
        answer(
                out,
                () -> localVoter
                        .revoke(new NodeId(request.getNode()), request.getIncarnation(), request.getEpoch())
                        .thenApply(left -> RevokeResponse.newBuilder()
                                .setRevoked(true)
                                .setLastPromiseEndsIn(Times.toProto(left))
                                .build()));
    }

    @Override
    public void announce(AnnounceRequest request, StreamObserver<AnnounceResponse> out) {
        answer(out, () -> {
            VoterSet announced = PolicyCodec.fromProto(request.getVoters());
            TreeMap<NodeId, Long> revoked = new TreeMap<>();
            request.getRevokedMap().forEach((node, incarnation) -> revoked.put(new NodeId(node), incarnation));
            return localVoter
                    .announce(announced, revoked, request.getEpoch())
                    .thenApply(found -> AnnounceResponse.newBuilder()
                            .setVoterSetVersion(found.version())
                            .setRefusal(found.refusal())
                            .build());
        });
    }

    private static <T> void answer(StreamObserver<T> out, Supplier<CompletionStage<T>> question) {
        CompletionStage<T> stage;
        try {
            stage = question.get();
        } catch (IllegalArgumentException e) {
            out.onError(Status.INVALID_ARGUMENT.withDescription(e.getMessage()).asRuntimeException());
            return;
        }
        var _ = stage.whenComplete((answer, failure) -> {
            if (failure == null) {
                out.onNext(answer);
                out.onCompleted();
            } else {
                out.onError(status(failure).asRuntimeException());
            }
        });
    }

    private static Status status(Throwable failure) {
        Throwable cause = Failures.cause(failure);
        if (cause instanceof IOException) {
            LOG.error("voter: its disk cannot be written, so it does not answer: {}", cause.toString());
            return Status.UNAVAILABLE.withDescription("its disk cannot be written: " + cause.getMessage());
        }
        if (cause instanceof IllegalStateException) {
            return Status.FAILED_PRECONDITION.withDescription(cause.getMessage());
        }
        LOG.error("voter: a request failed", cause);
        return Status.INTERNAL.withDescription(cause.toString());
    }
}
