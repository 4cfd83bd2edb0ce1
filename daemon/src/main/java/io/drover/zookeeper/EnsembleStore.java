package io.drover.zookeeper;

import io.drover.proto.v1.CalledServers;
import io.drover.proto.v1.ServerOffer;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.curator.framework.CuratorFramework;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;
import org.jspecify.annotations.Nullable;

/**
 * What the ensemble stores about itself. Methods block, and throw {@link IOException} if ZooKeeper does not answer; a
 * write may then have happened or not. Thread-safe.
 */
public final class EnsembleStore {
    private static final int ANY_VERSION = -1;

    private final CuratorFramework curator;
    private final ServerRotation rotation;
    private final Access access;
    private final String folder;

    EnsembleStore(CuratorFramework curator, ServerRotation rotation, Access access, PathLayout layout) {
        this.curator = curator;
        this.rotation = rotation;
        this.access = access;
        this.folder = layout.root() + "/ensemble";
    }

    /** Makes later connections go to these servers, of which there must be at least one. Does not block. */
    public void follow(ServerList members) {
        rotation.follow(members);
    }

    public ServerList members() throws IOException {
        return ask(ServerList::read).orElseThrow(() -> new IOException("ZooKeeper does not list its servers"));
    }

    /** Returns whether agents run the ensemble, which a node without a server cannot tell from its configuration. */
    public boolean isEmbedded() throws IOException {
        return !offerIds().isEmpty();
    }

    /** Returns all offers, by server ID. */
    public SortedMap<Integer, ServerOffer> offers() throws IOException {
        SortedMap<Integer, ServerOffer> offers = new TreeMap<>();
        for (int id : offerIds()) {
            offer(id).ifPresent(found -> offers.put(id, found));
        }
        return offers;
    }

    private List<Integer> offerIds() throws IOException {
        return ask(client -> client.getChildren(folder, false).stream()
                        .map(Integer::valueOf)
                        .toList())
                .orElse(List.of());
    }

    public Optional<ServerOffer> offer(int id) throws IOException {
        return ask(client -> ServerOffer.parseFrom(client.getData(folder + "/" + id, false, null)));
    }

    /** Stores an offer. Does nothing before the cluster's first node has joined. */
    public void put(ServerOffer offer) throws IOException {
        if (ask(client -> client.exists(folder, false)).isEmpty()) {
            create(folder, new byte[0]);
        }
        String path = folder + "/" + offer.getServer().getId();
        if (ask(client -> client.setData(path, offer.toByteArray(), ANY_VERSION))
                .isEmpty()) {
            create(path, offer.toByteArray());
        }
    }

    /** Asks for a server to leave. Its own agent, if it is running, takes that back. */
    public void retire(int id) throws IOException {
        ServerOffer.Builder offer = offer(id).orElse(ServerOffer.getDefaultInstance()).toBuilder();
        offer.getServerBuilder().setId(id);
        put(offer.setRetired(true).build());
    }

    public void delete(int id) throws IOException {
        ask(client -> {
            client.delete(folder + "/" + id, ANY_VERSION);
            return id;
        });
    }

    /** Returns the servers that are asked to start. */
    public Set<Integer> called() throws IOException {
        return ask(client -> Set.copyOf(CalledServers.parseFrom(client.getData(folder, false, null))
                        .getIdsList()))
                .orElse(Set.of());
    }

    /** Replaces the servers that are asked to start. */
    public void call(Set<Integer> ids) throws IOException {
        byte[] data = CalledServers.newBuilder().addAllIds(ids).build().toByteArray();
        ask(client -> client.setData(folder, data, ANY_VERSION));
    }

    private void create(String path, byte[] data) throws IOException {
        ask(client -> client.create(path, data, access.getAclForPath(path), CreateMode.PERSISTENT));
    }

    private interface Call<T> {
        @Nullable
        T on(ZooKeeper client) throws KeeperException, InterruptedException, IOException;
    }

    /** Makes one attempt. Returns empty if the path does not exist. */
    private <T> Optional<T> ask(Call<T> call) throws IOException {
        if (!curator.getZookeeperClient().isConnected()) {
            throw new IOException("no ZooKeeper server is connected");
        }
        try {
            return Optional.ofNullable(call.on(curator.getZookeeperClient().getZooKeeper()));
        } catch (KeeperException.NoNodeException e) {
            return Optional.empty();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        } catch (Exception e) {
            throw new IOException(e.getMessage(), e);
        }
    }
}
