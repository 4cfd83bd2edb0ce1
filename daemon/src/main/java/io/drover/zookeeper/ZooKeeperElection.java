package io.drover.zookeeper;

import io.drover.coordination.Coordination.Connection;
import io.drover.coordination.Election;
import io.drover.coordination.Epoch;
import io.drover.coordination.RecordKey;
import io.drover.coordination.Versioned;
import io.drover.model.NodeId;
import io.drover.proto.v1.Provenance;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import org.apache.curator.framework.recipes.leader.LeaderLatch;
import org.apache.curator.framework.recipes.leader.LeaderLatchListener;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Op;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Leader election on top of Curator's latch. The winner writes the {@code epoch} record in a transaction that also
 * checks that its latch znode still exists. The record's version is the epoch. A leader that sees a later epoch, or
 * loses its znode, goes to the back of the queue.
 *
 * <p>The states, kept on the adapter thread, are withdrawn (no latch), waiting (latch but no leadership), claiming
 * (leadership, epoch not yet written) and leading (epoch written). The latch calls {@code notLeader} at the first sign
 * of a connection loss, which returns the state to waiting.
 */
final class ZooKeeperElection implements Election {
    private static final Logger LOG = LoggerFactory.getLogger(ZooKeeperElection.class);
    private static final Duration CLAIM_AGAIN = Duration.ofMillis(200);
    /** After this many failed claims, this node goes to the back of the queue. */
    private static final int CLAIMS_MAX = 10;

    /** Number of digits that ZooKeeper appends to a sequential znode's name. */
    private static final int SEQUENCE = 10;

    private final AsyncClient client;
    private final PathLayout layout;
    private final ParentPaths folders;
    private final NodeId self;
    private final Writer writer;
    private final InstantSource clock;

    private @Nullable Listener listener;
    private @Nullable LeaderLatch latch;
    private @Nullable Epoch epoch;
    private @Nullable PathWatch epochWatch;
    private @Nullable Future<?> inspection;
    /** Path of this node's latch znode, if the last inspection found it missing. */
    private @Nullable String missing;
    /** Incremented on each state change, to detect stale responses. */
    private long turn;
    /** Failed claims since this node was last leader. */
    private int failedClaims;
    /** Whether the failure to write the epoch has been logged. */
    private boolean complained;

    ZooKeeperElection(
            AsyncClient client,
            PathLayout layout,
            ParentPaths folders,
            NodeId self,
            Writer writer,
            InstantSource clock) {
        this.client = client;
        this.layout = layout;
        this.folders = folders;
        this.self = self;
        this.writer = writer;
        this.clock = clock;
    }

    @Override
    public void campaign(Listener newListener) {
        client.thread().execute(() -> {
            if (listener != null) {
                throw new IllegalStateException("election: this node campaigns already");
            }
            listener = newListener;
            enter();
        });
    }

    @Override
    public void close() {
        client.thread().runAndWait(() -> {
            leave("this node has withdrawn");
            listener = null;
        });
    }

    @Override
    public void overthrow(NodeId leader) {
        client.thread().execute(() -> {
            var _ = client.children(layout.leader())
                    .thenAccept(found -> found.stream()
                            .flatMap(List::stream)
                            // Each name ends with its sequence number.
                            .min(Comparator.comparing(name -> name.substring(name.length() - SEQUENCE)))
                            .ifPresent(first -> removeIfOf(leader, layout.leader() + "/" + first)));
        });
    }

    private void removeIfOf(NodeId leader, String place) {
        var _ = client.get(place)
                .thenAccept(found -> found.filter(
                                stored -> new String(stored.bytes(), StandardCharsets.UTF_8).equals(leader.value()))
                        .ifPresent(stored -> {
                            LOG.info("node {} replaces the coordinator {}, which is unresponsive", self, leader);
                            var unusedRemoval = client.delete(place, -1);
                        }));
    }

    private void enter() {
        long entered = ++turn;
        var _ = folders.make().whenComplete((done, error) -> {
            if (entered != turn || listener == null) {
                return;
            }
            if (error != null) {
                client.thread().later(client.sessionTimeout(), () -> {
                    if (entered == turn && listener != null) {
                        enter();
                    }
                });
                return;
            }
            openLatch();
        });
    }

    private void openLatch() {
        LeaderLatch opened =
                new LeaderLatch(client.curator(), layout.leader(), self.value(), LeaderLatch.CloseMode.NOTIFY_LEADER);
        opened.addListener(
                new LeaderLatchListener() {
                    @Override
                    public void isLeader() {
                        if (opened.equals(latch)) {
                            claim(++turn);
                        }
                    }

                    @Override
                    public void notLeader() {
                        if (opened.equals(latch)) {
                            resign("the connection to ZooKeeper was interrupted");
                        }
                    }
                },
                (Runnable task) -> client.thread().execute(task));
        latch = opened;
        missing = null;
        try {
            opened.start();
        } catch (Exception e) {
            throw new IllegalStateException("a latch that has just been made cannot be started", e);
        }
        inspectLater();
    }

    /** Writes the epoch if this node still holds the latch and the state has not changed. */
    private void claim(long claimed) {
        LeaderLatch current = latch;
        if (claimed != turn || current == null || !current.hasLeadership()) {
            return;
        }
        String place = current.getLastPathIsLeader();
        var _ = client.get(layout.path(RecordKey.EPOCH))
                .thenCompose(seen ->
                        writeEpoch(place, seen.map(stored -> ZooKeeperRecordStore.versioned(RecordKey.EPOCH, stored))))
                .whenComplete((won, error) -> {
                    if (claimed != turn || !current.hasLeadership()) {
                        return;
                    }
                    if (error == null && won.isPresent()) {
                        lead(won.get());
                    } else {
                        claimAgain(claimed, error);
                    }
                });
    }

    private void claimAgain(long claimed, @Nullable Throwable error) {
        if (error != null && !complained) {
            complained = true;
            LOG.warn("node {} cannot write its epoch, retrying: {}", self, Committer.cause(error));
        }
        failedClaims++;
        if (failedClaims % CLAIMS_MAX == 0) {
            // Another node may succeed, such as one running a newer version of Drover.
            reenter("it cannot write its epoch");
        } else {
            // A lost response may leave an epoch unused. The next one is higher.
            client.thread().later(CLAIM_AGAIN, () -> claim(claimed));
        }
    }

    private CompletableFuture<Optional<Epoch>> writeEpoch(String place, Optional<Versioned<Epoch>> seen) {
        long number = seen.map(Versioned::version).orElse(0) + 1L;
        Epoch next = Epoch.after(seen.map(Versioned::value), number, self, clock.instant());
        Provenance provenance = writer.provenance(Optional.empty(), number);
        List<Op> operations = new ArrayList<>();
        // The znode is ephemeral, so a node that has lost its session cannot take over.
        operations.add(Op.check(place, -1));
        PlannedWrite<Epoch> write;
        if (seen.isPresent()) {
            write = PlannedWrite.update(seen.get(), next, provenance);
        } else {
            // Epochs start at 1 because agents write with 0, so create the record and then update it.
            PlannedWrite<Epoch> made = PlannedWrite.create(RecordKey.EPOCH, next, provenance, CreateMode.PERSISTENT);
            operations.add(made.operation(client, layout));
            write = PlannedWrite.update(made.result().orElseThrow(), next, provenance);
        }
        operations.add(write.operation(client, layout));
        client.claimsEpoch();
        return client.multi(operations)
                .thenApply(result -> result instanceof MultiResult.Applied ? Optional.of(next) : Optional.empty());
    }

    private void lead(Epoch won) {
        epoch = won;
        failedClaims = 0;
        complained = false;
        epochWatch = PathWatch.ofRecord(client, layout.path(RecordKey.EPOCH), () -> verify(won));
        LOG.info("node {} coordinates from now on: epoch {}", self, won.number());
        Listener told = listener;
        if (told != null) {
            AdapterThread.call(() -> told.elected(won));
        }
    }

    /** Steps down immediately if a later epoch has begun, rather than at the next write. */
    private void verify(Epoch held) {
        var _ = client.exists(layout.path(RecordKey.EPOCH)).thenAccept(stat -> {
            if (held.equals(epoch) && stat.isPresent() && stat.get().getVersion() > held.number()) {
                reenter("another node has been elected");
            }
        });
    }

    private void resign(String why) {
        turn++;
        Epoch held = epoch;
        epoch = null;
        if (epochWatch != null) {
            epochWatch.close();
            epochWatch = null;
        }
        Listener told = listener;
        if (held != null && told != null) {
            LOG.info("node {} no longer coordinates: {} (epoch {})", self, why, held.number());
            AdapterThread.call(() -> told.resigned(why));
        }
    }

    private void leave(String why) {
        // Resign first, so that no other node is elected while this one still makes decisions.
        resign(why);
        LeaderLatch closing = latch;
        latch = null;
        if (inspection != null) {
            inspection.cancel(false);
            inspection = null;
        }
        if (closing != null) {
            try {
                closing.close();
            } catch (IOException e) {
                // The latch znode is removed anyway when the session ends.
                LOG.warn("could not leave the election: {}", e.toString());
            }
        }
    }

    private void reenter(String why) {
        leave(why);
        if (listener != null) {
            enter();
        }
    }

    private void inspectLater() {
        inspection = client.thread().schedule(client.sessionTimeout(), this::inspect);
    }

    /**
     * Checks that this node is still in the queue. The latch does not notice if its znode is deleted, or could not be
     * created while connected.
     */
    private void inspect() {
        LeaderLatch inspected = latch;
        if (inspected == null) {
            return;
        }
        inspectLater();
        if (client.connection() != Connection.CONNECTED) {
            missing = null;
            return;
        }
        String place = inspected.getOurPath();
        if (place == null) {
            foundMissing(inspected, "");
            return;
        }
        var _ = client.exists(place).thenAccept(stat -> {
            if (stat.isPresent()) {
                missing = null;
            } else {
                foundMissing(inspected, place);
            }
        });
    }

    private void foundMissing(LeaderLatch inspected, String place) {
        if (!inspected.equals(latch)) {
            return;
        }
        // Wait for two misses in a row: the latch may be about to replace its znode.
        if (place.equals(missing)) {
            reenter("its place in the election is gone");
        } else {
            missing = place;
        }
    }
}
