package io.drover.transport.lease;

import io.drover.coordination.codec.PolicyCodec;
import io.drover.coordination.codec.Times;
import io.drover.model.NodeId;
import io.drover.model.VoterSet;
import io.drover.node.port.VoterCalls;
import io.drover.proto.v1.AnnounceRequest;
import io.drover.proto.v1.AnnounceResponse;
import io.drover.proto.v1.LeaseServiceGrpc;
import io.drover.proto.v1.LeaseServiceGrpc.LeaseServiceStub;
import io.drover.proto.v1.RenewRequest;
import io.drover.proto.v1.RenewResponse;
import io.drover.proto.v1.RevokeRequest;
import io.drover.proto.v1.RevokeResponse;
import io.drover.transport.Channels;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;

/**
 * The gRPC client for voters. Thread-safe. Results arrive on gRPC threads, which must not be blocked.
 *
 * <p>A connection is dropped after a timeout, and the next call opens a new one. After a brief network outage the old
 * one would be stuck in retransmission backoff.
 */
public final class LeaseClient implements VoterCalls {
    private final Channels channels;

    /** Creates a client on channels that nothing else should use. */
    public LeaseClient(Channels channels) {
        this.channels = channels;
    }

    @Override
    public CompletionStage<Renewed> renew(String address, Request asked, Duration deadline) {
        RenewRequest.Builder request = RenewRequest.newBuilder()
                .setNode(asked.node().value())
                .setIncarnation(asked.incarnation())
                .setVoterSetVersion(asked.votersVersion())
                .setDuration(Times.toProto(asked.least()))
                .setEarlierOver(asked.isEarlierOver());
        asked.longest().map(Times::toProto).ifPresent(request::setLongest);
        return this.<RenewResponse>call(address, deadline, (stub, out) -> stub.renew(request.build(), out))
                .thenApply(response -> new Renewed(
                        response.getGranted(),
                        Times.fromProto(response.getDuration()),
                        response.getRevoked(),
                        response.hasVoters() ? PolicyCodec.fromProto(response.getVoters()) : VoterSet.NONE,
                        response.getReason(),
                        response.hasClock() ? Optional.of(Times.fromProto(response.getClock())) : Optional.empty()));
    }

    @Override
    public CompletionStage<Duration> revoke(
            String address, NodeId node, long incarnation, long epoch, Duration deadline) {
        RevokeRequest request = RevokeRequest.newBuilder()
                .setNode(node.value())
                .setIncarnation(incarnation)
                .setEpoch(epoch)
                .build();
        return this.<RevokeResponse>call(address, deadline, (stub, out) -> stub.revoke(request, out))
                .thenApply(response -> {
                    if (!response.getRevoked()) {
                        throw new IllegalStateException(address + " did not revoke");
                    }
                    return Times.fromProto(response.getLastPromiseEndsIn());
                });
    }

    @Override
    public CompletionStage<Announced> announce(
            String address, VoterSet voters, Map<NodeId, Long> revoked, long epoch, Duration deadline) {
        AnnounceRequest.Builder building = AnnounceRequest.newBuilder()
                .setVoters(PolicyCodec.toProto(voters))
                .setEpoch(epoch);
        revoked.forEach((node, incarnation) -> building.putRevoked(node.value(), incarnation));
        AnnounceRequest request = building.build();
        return this.<AnnounceResponse>call(address, deadline, (stub, out) -> stub.announce(request, out))
                .thenApply(response -> new Announced(response.getVoterSetVersion(), response.getRefusal()));
    }

    private <R> CompletableFuture<R> call(
            String address, Duration deadline, BiConsumer<LeaseServiceStub, StreamObserver<R>> method) {
        CompletableFuture<R> answer = new CompletableFuture<>();
        ManagedChannel channel;
        try {
            channel = channels.to(address);
        } catch (IllegalStateException | IllegalArgumentException e) {
            answer.completeExceptionally(e);
            return answer;
        }
        method.accept(
                LeaseServiceGrpc.newStub(channel)
                        .withDeadlineAfter(deadline.toNanos(), TimeUnit.NANOSECONDS)
                        .withExecutor(Runnable::run),
                new Single<>(channel, answer));
        return answer;
    }

    private static final class Single<R> implements StreamObserver<R> {
        private final ManagedChannel channel;
        private final CompletableFuture<R> answer;

        Single(ManagedChannel channel, CompletableFuture<R> answer) {
            this.channel = channel;
            this.answer = answer;
        }

        @Override
        public void onNext(R value) {
            answer.complete(value);
        }

        @Override
        public void onError(Throwable failure) {
            switch (Status.fromThrowable(failure).getCode()) {
                case DEADLINE_EXCEEDED -> channel.enterIdle();
                case UNAVAILABLE -> channel.resetConnectBackoff();
                default -> {}
            }
            answer.completeExceptionally(failure);
        }

        @Override
        public void onCompleted() {
            if (!answer.isDone()) {
                answer.completeExceptionally(new IllegalStateException("no answer"));
            }
        }
    }
}
