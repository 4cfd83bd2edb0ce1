package io.drover.zookeeper.ensemble;

import io.drover.config.ZooKeeperConfig.EmbeddedServer;
import io.drover.config.ZooKeeperConfig.ServerAddress;
import io.drover.coordination.RecordKey;
import io.drover.coordination.RecordStore;
import io.drover.coordination.Versioned;
import io.drover.model.NodeId;
import io.drover.platform.messages.Times;
import io.drover.proto.v1.ServerOffer;
import io.drover.proto.v1.ZooKeeperServer;
import io.drover.zookeeper.EnsembleStore;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Publishes which server this node runs or could run. Blocks; not thread-safe. */
public final class ServerOffers {
    private static final long READ_SECONDS = 10;

    private final EnsembleStore store;
    private final RecordStore records;
    private final NodeId node;
    private final String folder;

    /** Takes the node's name and the ID of its data folder. */
    public ServerOffers(EnsembleStore store, RecordStore records, NodeId node, String folder) {
        this.store = store;
        this.records = records;
        this.node = node;
        this.folder = folder;
    }

    /**
     * Stores the offer if it is missing or differs, once the node has joined.
     *
     * @return the other node that has this server's ID, if there is one; nothing is stored then
     * @throws IOException if ZooKeeper does not answer
     */
    public Optional<String> publish(EmbeddedServer server, boolean isRetired) throws IOException {
        ServerOffer own = offer(server).setRetired(isRetired).build();
        Optional<ServerOffer> stored = store.offer(server.id());
        Optional<String> rival = stored.filter(other -> server.isManaged()
                        && !other.getNode().isEmpty()
                        && !other.getNode().equals(own.getNode())
                        && !other.getServer().equals(own.getServer()))
                .map(ServerOffer::getNode);
        if (rival.isEmpty() && !stored.equals(Optional.of(own)) && hasJoined()) {
            // An administrator may have given this node's server another ID.
            for (ServerOffer earlier : store.offers().values()) {
                if (earlier.getFolder().equals(folder) && earlier.getServer().getId() != server.id()) {
                    store.retire(earlier.getServer().getId());
                }
            }
            store.put(own);
        }
        return rival;
    }

    private ServerOffer.Builder offer(EmbeddedServer server) {
        ServerAddress address = server.address();
        ServerOffer.Builder offer = ServerOffer.newBuilder();
        server.replaceAfter().map(Times::toProto).ifPresent(offer::setReplaceAfter);
        return offer.setNode(node.value())
                .setFolder(folder)
                .setServer(ZooKeeperServer.newBuilder()
                        .setId(server.id())
                        .setHost(address.host())
                        .setClientPort(address.clientPort())
                        .setQuorumPort(address.quorumPort())
                        .setElectionPort(address.electionPort()));
    }

    private boolean hasJoined() throws IOException {
        return read(RecordKey.of(node), records)
                .filter(found -> found.home().folder().equals(folder))
                .isPresent();
    }

    /** Reads a record, and waits for the answer. */
    public static <T> Optional<T> read(RecordKey<T> key, RecordStore records) throws IOException {
        try {
            return records.read(key)
                    .toCompletableFuture()
                    .get(READ_SECONDS, TimeUnit.SECONDS)
                    .map(Versioned::value);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        } catch (ExecutionException | TimeoutException e) {
            throw new IOException("the cluster database cannot be read", e);
        }
    }
}
