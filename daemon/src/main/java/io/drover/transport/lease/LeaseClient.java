package io.drover.transport.lease;

import io.drover.codec.NodeCodec;
import io.drover.codec.PolicyCodec;
import io.drover.engine.coordinator.requests.Request;
import io.drover.model.NodeId;
import io.drover.model.TimeOrder;
import io.drover.model.node.VoterPath;
import io.drover.model.node.VoterSet;
import io.drover.node.port.VoterCalls;
import io.drover.platform.messages.Times;
import io.drover.proto.v1.AnnounceRequest;
import io.drover.proto.v1.AnnounceResponse;
import io.drover.proto.v1.RenewRequest;
import io.drover.proto.v1.RenewResponse;
import io.drover.proto.v1.RevokeRequest;
import io.drover.proto.v1.RevokeResponse;
import io.drover.transport.Channels;
import io.grpc.Status;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** The gRPC client for voters. Thread-safe. Results arrive on gRPC threads, which must not be blocked. */
public final class LeaseClient implements VoterCalls, AutoCloseable {
    // How many renewals to one voter may wait for their answers. With the default terms, the most span one lease.
    private static final int PENDING_MIN = 8;
    private static final int PENDING_MAX = 24;

    private static final Duration REHEARSAL_LIMIT = Duration.ofSeconds(20);

    private final Channels main;
    private final Channels spare;
    private final String cluster;
    private final Predicate<String> isShared;
    private final Map<String, VoterLink> links = new ConcurrentHashMap<>();

    /**
     * Creates a client with channels of its own, so that no other traffic delays a renewal.
     *
     * @param isShared whether a voter's further address, as host:port, is in a network of this host
     */
    public LeaseClient(Supplier<Channels> channels, String cluster, Predicate<String> isShared) {
        this.cluster = cluster;
        this.isShared = isShared;
        this.main = channels.get();
        this.spare = channels.get();
    }

    @Override
    public CompletionStage<Renewed> renew(String address, Request asked, Duration expected) {
        RenewRequest.Builder request = RenewRequest.newBuilder()
                .setNode(asked.node().value())
                .setIncarnation(asked.incarnation())
                .setVoterSetVersion(asked.votersVersion())
                .setDuration(Times.toProto(asked.least()))
                .setEarlierOver(asked.isEarlierOver())
                .setCluster(cluster)
                .setTrouble(asked.note().trouble())
                .setLeavingEmpty(asked.note().isLeavingEmpty())
                .setByGuard(asked.note().isByWatchdog())
                .setHealth(PolicyCodec.healthOf(asked.note()));
        asked.note().joiningFrom().map(NodeCodec::toProto).ifPresent(request::setJoiningFrom);
        asked.longest().map(Times::toProto).ifPresent(request::setLongest);
        // A late promise is of use for as long as the lease that it grants.
        Duration limit = TimeOrder.longer(
                expected.multipliedBy(PENDING_MIN),
                TimeOrder.shorter(asked.least(), expected.multipliedBy(PENDING_MAX)));
        return link(address)
                .<RenewResponse>call(expected, limit, (stub, out) -> stub.renew(request.build(), out))
                .thenApply(response -> new Renewed(
                        response.getGranted(),
                        Times.fromProto(response.getDuration()),
                        response.getRevoked(),
                        response.hasVoters() ? PolicyCodec.fromProto(response.getVoters()) : VoterSet.NONE,
                        response.getReason(),
                        response.hasClock() ? Optional.of(Times.fromProto(response.getClock())) : Optional.empty(),
                        sender(response)));
    }

    /** Sends a renewal that every voter refuses, because it names no possible cluster. Returns whether one did. */
    public CompletionStage<Boolean> rehearse(String address, NodeId node) {
        RenewRequest request = RenewRequest.newBuilder()
                .setNode(node.value())
                .setCluster("(a rehearsal)")
                .build();
        return link(address)
                .<RenewResponse>call(REHEARSAL_LIMIT, REHEARSAL_LIMIT, (stub, out) -> stub.renew(request, out))
                .handle((response, failure) ->
                        failure != null && Status.fromThrowable(failure).getCode() == Status.Code.FAILED_PRECONDITION);
    }

    private Optional<Sender> sender(RenewResponse response) {
        List<String> shared =
                response.getFurtherAddressesList().stream().filter(isShared).toList();
        List<VoterPath> others = response.getOtherVotersList().stream()
                .filter(path -> isShared.test(path.getAddress()))
                .map(PolicyCodec::fromProto)
                .toList();
        return response.getVoter().isEmpty()
                ? Optional.empty()
                : Optional.of(new Sender(new NodeId(response.getVoter()), shared, others));
    }

    @Override
    public CompletionStage<Duration> revoke(
            String address, NodeId node, long incarnation, long epoch, Duration deadline) {
        RevokeRequest request = RevokeRequest.newBuilder()
                .setNode(node.value())
                .setIncarnation(incarnation)
                .setEpoch(epoch)
                .build();
        return link(address)
                .<RevokeResponse>call(deadline, deadline, (stub, out) -> stub.revoke(request, out))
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
        return link(address)
                .<AnnounceResponse>call(deadline, deadline, (stub, out) -> stub.announce(request, out))
                .thenApply(response -> new Announced(response.getVoterSetVersion(), response.getRefusal()));
    }

    private VoterLink link(String address) {
        return links.computeIfAbsent(address, _ -> new VoterLink(() -> main.to(address), () -> spare.to(address)));
    }

    @Override
    public void close() {
        main.close();
        spare.close();
    }
}
