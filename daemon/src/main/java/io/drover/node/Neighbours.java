package io.drover.node;

import io.drover.coordination.Epoch;
import io.drover.coordination.RecordKey;
import io.drover.coordination.RecordKind;
import io.drover.coordination.RecordStore;
import io.drover.coordination.Versioned;
import io.drover.model.NodeId;
import io.drover.model.node.LiveNode;
import io.drover.node.port.Log;
import io.drover.node.port.Loop;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Caches the other agents' addresses and the current coordinator from the records. The values are advisory. Updates run
 * on the node's loop; any thread may read.
 */
public final class Neighbours {
    /** How often the live records are polled. A watch on them would grow with the cluster. */
    private static final Duration REFRESH = Duration.ofSeconds(2);

    private final Loop loop;
    private final RecordStore store;
    private final Log log;
    private final Consumer<Epoch> epoch;
    private final List<Runnable> listeners = new ArrayList<>();

    private volatile SortedMap<NodeId, String> addresses = Collections.emptySortedMap();
    private volatile Optional<NodeId> coordinator = Optional.empty();
    private volatile Instant readAt = Instant.MIN;
    private final Set<NodeId> seen = new HashSet<>();
    private final Set<NodeId> followed = new HashSet<>();
    private boolean isReading;

    /**
     * Creates an empty cache.
     *
     * @param epoch receives the current coordinator's epoch whenever it may have changed
     */
    Neighbours(Loop loop, RecordStore store, Log log, Consumer<Epoch> epoch) {
        this.loop = loop;
        this.store = store;
        this.log = log;
        this.epoch = epoch;
    }

    void start() {
        new RecordReader(loop, store, log).follow(RecordKey.EPOCH, found -> {
            coordinator = found.map(Epoch::coordinator);
            found.ifPresent(epoch);
            readLive();
        });
        loop.every(REFRESH, this::readLive);
        readLive();
    }

    /** Adds a listener that runs on the loop when something may have changed. */
    void onChange(Runnable listener) {
        listeners.add(listener);
    }

    /** Reads the addresses of the live nodes again, unless that is under way. */
    private void readLive() {
        if (isReading) {
            return;
        }
        isReading = true;
        loop.when(store.list(RecordKind.LIVE), (found, failure) -> {
            isReading = false;
            if (failure != null) {
                log.detail(() -> "the live nodes could not be read: " + failure);
                return;
            }
            SortedMap<NodeId, String> next = new TreeMap<>();
            found.stream().map(Versioned::value).forEach((LiveNode node) -> next.put(node.id(), node.grpcAddress()));
            addresses = Collections.unmodifiableSortedMap(next);
            readAt = loop.instant();
            seen.addAll(next.keySet());
            List.copyOf(listeners).forEach(Runnable::run);
        });
    }

    /**
     * Finds the addresses at which nodes last joined, for those that have had no session since this one started. A
     * voter without a session still renews leases, also that of a host with a new data folder.
     */
    void lookUpUnseen(Collection<NodeId> nodes, BiConsumer<NodeId, String> found) {
        for (NodeId node : nodes) {
            if (seen.add(node)) {
                loop.when(store.read(RecordKey.of(node)), (record, failure) -> {
                    if (failure != null) {
                        seen.remove(node);
                        return;
                    }
                    record.map(stored -> stored.value().home().grpcAddress())
                            .filter(address -> !address.isEmpty())
                            .ifPresent(address -> found.accept(node, address));
                });
            }
        }
    }

    /**
     * Reports each address of these voters as soon as they join. A lease may depend on a voter that has just returned
     * at another address, and cannot wait for the next poll.
     */
    void followVoters(Collection<NodeId> voters, BiConsumer<NodeId, String> found) {
        for (NodeId voter : voters) {
            if (followed.add(voter)) {
                new RecordReader(loop, store, log)
                        .follow(
                                new RecordKey<>(RecordKind.LIVE, voter.value()),
                                live -> live.ifPresent(node -> found.accept(voter, node.grpcAddress())));
            }
        }
    }

    /** Returns when the live nodes were last read, or {@link Instant#MIN}. */
    public Instant readAt() {
        return readAt;
    }

    /** Returns the last known coordinator. */
    public Optional<NodeId> coordinator() {
        return coordinator;
    }

    /** Returns the host:port of a node's agent, or empty if it has no session. */
    public Optional<String> address(NodeId node) {
        return Optional.ofNullable(addresses.get(node));
    }

    /** Returns the host:port of every agent that has a session, including this one. */
    public SortedMap<NodeId, String> addresses() {
        return addresses;
    }
}
