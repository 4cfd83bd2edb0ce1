package io.drover.runtime.integrations;

import io.drover.api.ClusterAccess;
import io.drover.api.FanOut;
import io.drover.api.Observers;
import io.drover.api.ProblemTrailer;
import io.drover.api.access.Authorization;
import io.drover.model.NodeId;
import io.drover.model.node.NodeHome;
import io.drover.model.problem.ErrorKind;
import io.drover.model.problem.RequestError;
import io.drover.model.problem.RequestException;
import io.drover.model.settings.Integration;
import io.drover.proto.v1.ExchangeKeysRequest;
import io.drover.proto.v1.ExchangeKeysResponse;
import io.drover.proto.v1.GetSerialNumberRequest;
import io.drover.proto.v1.GetSerialNumberResponse;
import io.drover.proto.v1.IntegrationServiceGrpc;
import io.drover.tls.SecretKeys;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;

/** Both ends of the calls between agents about integrations. Methods block. Thread-safe. */
public final class IntegrationPeers extends IntegrationServiceGrpc.IntegrationServiceImplBase {
    private static final Duration CALL_LIMIT = Duration.ofSeconds(8);

    private final ClusterAccess cluster;
    private final SecretKeys keys;
    private final String folder;
    private final Supplier<String> serialNumber;

    /** Takes the ID of this agent's data folder, and what reads its host's serial number. */
    public IntegrationPeers(ClusterAccess cluster, SecretKeys keys, String folder, Supplier<String> serialNumber) {
        this.cluster = cluster;
        this.keys = keys;
        this.folder = folder;
        this.serialNumber = serialNumber;
    }

    /**
     * Gives the running nodes a new key before anything depends on it, because this node may be the next to fail.
     *
     * @return the nodes that have not taken it
     * @throws IOException if none has
     */
    List<String> spreadKeyOf(Integration integration) throws IOException {
        ExchangeKeysRequest request = ExchangeKeysRequest.newBuilder()
                .addAllKeys(keys.find(Set.of(SecretKeys.keyIdIn(integration.encryptedSecrets()))))
                .build();
        Set<NodeId> peers = cluster.peers().keySet();
        List<String> silent = FanOut.ask(peers, peer -> exchange(peer, request))
                .toCompletableFuture()
                .join();
        if (!peers.isEmpty() && silent.size() == peers.size()) {
            throw new IOException(
                    "no other node has taken the key to its secrets; they may be unreachable, or need an upgrade");
        }
        return silent;
    }

    /** Asks a random node for the keys to these integrations. Repeated calls find any node that has them. */
    void fetchKeysOf(Collection<Integration> integrations) throws IOException {
        List<NodeId> peers = List.copyOf(cluster.peers().keySet());
        if (!peers.isEmpty()) {
            ExchangeKeysRequest.Builder request = ExchangeKeysRequest.newBuilder();
            integrations.forEach(each -> request.addWanted(SecretKeys.keyIdIn(each.encryptedSecrets())));
            keys.add(exchange(peers.get(ThreadLocalRandom.current().nextInt(peers.size())), request.build())
                    .exceptionally(silent -> ExchangeKeysResponse.getDefaultInstance())
                    .join()
                    .getKeysList());
        }
    }

    private CompletableFuture<ExchangeKeysResponse> exchange(NodeId peer, ExchangeKeysRequest request) {
        return Observers.call(cluster.agent(peer), IntegrationServiceGrpc.getExchangeKeysMethod(), request, CALL_LIMIT);
    }

    /**
     * Returns the serial number that a running host reports; empty if it has none.
     *
     * @throws IOException if that host does not answer
     */
    String serialNumberOf(NodeId node, NodeHome host) throws IOException {
        GetSerialNumberResponse answer = Observers.call(
                        cluster.agent(node),
                        IntegrationServiceGrpc.getGetSerialNumberMethod(),
                        GetSerialNumberRequest.getDefaultInstance(),
                        CALL_LIMIT)
                .exceptionally(silent -> GetSerialNumberResponse.getDefaultInstance())
                .join();
        if (answer.getFolder().isEmpty() || !answer.getFolder().equals(host.folder())) {
            throw new IOException(node + " cannot be asked for its serial number; it must be up, and run this version");
        }
        return answer.getSerialNumber();
    }

    @Override
    public void exchangeKeys(ExchangeKeysRequest request, StreamObserver<ExchangeKeysResponse> out) {
        answer(out, () -> {
            keys.add(request.getKeysList());
            return ExchangeKeysResponse.newBuilder()
                    .addAllKeys(keys.find(Set.copyOf(request.getWantedList())))
                    .build();
        });
    }

    @Override
    public void getSerialNumber(GetSerialNumberRequest request, StreamObserver<GetSerialNumberResponse> out) {
        answer(
                out,
                () -> GetSerialNumberResponse.newBuilder()
                        .setSerialNumber(serialNumber.get())
                        .setFolder(folder)
                        .build());
    }

    /** The role is not enough: an evicted host's certificate may still be valid, and some TLS modes ask for none. */
    private <R> void answer(StreamObserver<R> out, Callable<R> work) {
        try {
            if (Authorization.CALLER
                    .get()
                    .flatMap(caller -> cluster.agent(new NodeId(caller.name())))
                    .isEmpty()) {
                throw new RequestException(RequestError.of(
                        ErrorKind.REFUSED,
                        "the request is not accepted",
                        "the caller is not a running node of this cluster"));
            }
            out.onNext(work.call());
            out.onCompleted();
        } catch (Exception e) {
            out.onError(ProblemTrailer.toStatus(e));
        }
    }
}
