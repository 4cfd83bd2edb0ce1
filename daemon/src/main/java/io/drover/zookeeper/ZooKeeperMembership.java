package io.drover.zookeeper;

import io.drover.coordination.Candidate;
import io.drover.coordination.Coordination.Connection;
import io.drover.coordination.CoordinationException;
import io.drover.coordination.Membership;
import io.drover.coordination.NotAdmittedException;
import io.drover.coordination.RecordKey;
import io.drover.coordination.RecordKind;
import io.drover.coordination.Versioned;
import io.drover.model.Limits;
import io.drover.model.NodeId;
import io.drover.model.node.FencingState;
import io.drover.model.node.LiveNode;
import io.drover.model.node.NodeRecord;
import io.drover.proto.v1.Provenance;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongFunction;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Op;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Announces this node as live with an ephemeral record. The record is created, and recreated after a session loss, in a
 * transaction with the node record.
 */
final class ZooKeeperMembership implements Membership {
    private static final Logger LOG = LoggerFactory.getLogger(ZooKeeperMembership.class);
    /** Limit on join attempts when others, such as the coordinator, keep writing the node record. */
    private static final int ATTEMPTS_MAX = 20;

    private static final Duration TRY_AGAIN = Duration.ofSeconds(1);
    private static final Duration LEAVE_LIMIT = Duration.ofSeconds(2);

    private final AsyncClient client;
    private final PathLayout layout;
    private final ParentPaths folders;
    private final Writer writer;
    private final RecordKey<NodeRecord> nodeKey;
    private final RecordKey<LiveNode> liveKey;
    private @Nullable Member member;
    /** Incremented on each join and leave; 0 before the first. */
    private long turn;

    ZooKeeperMembership(AsyncClient client, PathLayout layout, ParentPaths folders, NodeId self, Writer writer) {
        this.client = client;
        this.layout = layout;
        this.folders = folders;
        this.writer = writer;
        this.nodeKey = RecordKey.of(self);
        this.liveKey = new RecordKey<>(RecordKind.LIVE, self.value());
    }

    @Override
    public CompletionStage<NodeRecord> join(
            Candidate candidate, LongFunction<LiveNode> announcement, Listener listener) {
        NodeId id = candidate.first().id();
        if (!RecordKey.of(id).equals(nodeKey)) {
            throw new IllegalArgumentException("node to join: " + id + " (expected: " + nodeKey.name() + ")");
        }
        return client.thread().submit(() -> {
            end();
            long joining = ++turn;
            return folders.make()
                    .thenCompose(done -> tryJoin(candidate, announcement, 1))
                    .thenApply(joined -> {
                        if (joining != turn) {
                            throw new CoordinationException("node " + nodeKey.name() + " left while it joined");
                        }
                        begin(new Member(announcement.apply(joined.incarnation()), listener));
                        return joined;
                    });
        });
    }

    @Override
    public void close() {
        CompletableFuture<Boolean> left = client.thread().submit(this::leave);
        if (client.thread().isCurrent()) {
            return;
        }
        try {
            left.get(LEAVE_LIMIT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException e) {
            LOG.warn(
                    "could not take back the announcement of {}; it ends with the session: {}",
                    nodeKey.name(),
                    e.toString());
        }
    }

    private CompletableFuture<Found> find() {
        return Found.read(client, layout, layout.path(nodeKey), layout.path(liveKey));
    }

    private CompletableFuture<NodeRecord> tryJoin(
            Candidate candidate, LongFunction<LiveNode> announcement, int attempt) {
        return find().thenCompose(found -> joinAt(found, candidate, announcement, attempt));
    }

    private CompletableFuture<NodeRecord> joinAt(
            Found found, Candidate candidate, LongFunction<LiveNode> announcement, int attempt) {
        Provenance provenance = writer.provenance(Optional.empty(), 0);
        Optional<Versioned<NodeRecord>> seen =
                found.node().map(stored -> ZooKeeperRecordStore.versioned(nodeKey, stored));
        Optional<LiveNode> other = found.live()
                .filter(stored -> !isOwn(stored))
                .map(stored -> ZooKeeperRecordStore.versioned(liveKey, stored).value());
        Candidate.Entry entry = seen.isEmpty() && found.nodes() >= Limits.NODES
                ? new Candidate.Entry.Refused(Candidate.Refusal.CLUSTER_IS_FULL, "", "")
                : candidate.enter(seen.map(Versioned::value), other, found.announcements());
        if (entry instanceof Candidate.Entry.Refused refused) {
            return CompletableFuture.failedFuture(new NotAdmittedException(refused));
        }
        NodeRecord joined = ((Candidate.Entry.Joins) entry).next();
        List<PlannedWrite<?>> writes = new ArrayList<>();
        writes.add(
                seen.isPresent()
                        ? PlannedWrite.update(seen.get(), joined, provenance)
                        : PlannedWrite.create(nodeKey, joined, provenance, CreateMode.PERSISTENT));
        writes.addAll(announce(found.live(), announcement.apply(joined.incarnation()), provenance));
        return commit(writes, provenance).thenCompose(stored -> {
            if (stored) {
                return CompletableFuture.completedFuture(joined);
            }
            if (attempt >= ATTEMPTS_MAX) {
                return CompletableFuture.failedFuture(new CoordinationException(
                        "could not join: " + nodeKey + " was changed by others " + attempt + " times"));
            }
            return tryJoin(candidate, announcement, attempt + 1);
        });
    }

    private List<PlannedWrite<?>> announce(Optional<Stored> old, LiveNode live, Provenance provenance) {
        List<PlannedWrite<?>> writes = new ArrayList<>();
        // Delete the announcement of an earlier process or session of this node that has not ended yet.
        old.ifPresent(
                stored -> writes.add(PlannedWrite.delete(liveKey, stored.stat().getVersion())));
        writes.add(PlannedWrite.create(liveKey, live, provenance, CreateMode.EPHEMERAL));
        return writes;
    }

    /** Commits and returns whether it succeeded. Fails if the outcome is unknown or ZooKeeper is unreachable. */
    private CompletableFuture<Boolean> commit(List<PlannedWrite<?>> writes, Provenance provenance) {
        List<Op> operations =
                writes.stream().map(write -> write.operation(client, layout)).toList();
        return client.multi(operations).thenCompose(result -> {
            if (result instanceof MultiResult.Applied) {
                return CompletableFuture.completedFuture(true);
            }
            if (result instanceof MultiResult.Refused) {
                return CompletableFuture.completedFuture(false);
            }
            if (result instanceof MultiResult.NotSent notSent) {
                return CompletableFuture.failedFuture(new CoordinationException("could not join: " + notSent.text()));
            }
            if (result instanceof MultiResult.Lost lost) {
                return settle(writes.get(0), provenance, lost);
            }
            throw new AssertionError("unhandled result: " + result);
        });
    }

    private CompletableFuture<Boolean> settle(PlannedWrite<?> nodeWrite, Provenance provenance, MultiResult.Lost lost) {
        Duration limit = client.sessionTimeout().multipliedBy(2);
        return CommitRecovery.of(client, layout, List.of(nodeWrite), provenance.getWriteId(), lost.session(), limit)
                .thenCompose(verdict -> switch (verdict) {
                    case STORED -> CompletableFuture.completedFuture(true);
                    case NOT_STORED -> CompletableFuture.completedFuture(false);
                    case UNKNOWN ->
                        CompletableFuture.failedFuture(new CoordinationException(
                                "could not join: the answer was lost (" + lost.code() + "); try again"));
                });
    }

    private void begin(Member joined) {
        member = joined;
        joined.watch = PathWatch.ofRecord(client, layout.path(nodeKey), () -> verify(joined));
    }

    private void end() {
        Member ending = member;
        member = null;
        if (ending != null && ending.watch != null) {
            ending.watch.close();
        }
    }

    /** Checks membership and the announcement after each change to the node record and each reconnect. */
    private void verify(Member joined) {
        if (member != joined || joined.isVerifying) {
            joined.isHinted = true;
            return;
        }
        joined.isVerifying = true;
        joined.isHinted = false;
        var _ = find().thenCompose(found -> confirm(joined, found)).whenComplete((confirmed, error) -> {
            joined.isVerifying = false;
            if (member != joined) {
                return;
            }
            if (joined.isHinted) {
                verify(joined);
            } else if (error != null || !confirmed) {
                complain(joined, error);
                client.thread().later(TRY_AGAIN, () -> verify(joined));
            }
        });
    }

    private void complain(Member joined, @Nullable Throwable error) {
        // Errors are expected while disconnected, and the connection loss is logged elsewhere.
        if (error != null && !joined.hasComplained && client.connection() == Connection.CONNECTED) {
            joined.hasComplained = true;
            LOG.warn("cannot tell whether {} is a member, retrying: {}", nodeKey.name(), Committer.cause(error));
        }
    }

    private CompletableFuture<Boolean> confirm(Member joined, Found found) {
        if (member != joined) {
            return CompletableFuture.completedFuture(true);
        }
        Optional<String> end = endOf(joined, found.node());
        if (end.isPresent()) {
            end();
            LOG.warn("node {} is not a member any more: {}", nodeKey.name(), end.get());
            AdapterThread.call(() -> joined.listener.superseded(end.get()));
            return CompletableFuture.completedFuture(true);
        }
        if (found.live().filter(this::isOwn).isPresent()) {
            return CompletableFuture.completedFuture(true);
        }
        int nodeVersion = found.node().orElseThrow().stat().getVersion();
        List<Op> operations = new ArrayList<>();
        operations.add(Op.check(layout.path(nodeKey), nodeVersion));
        announce(found.live(), joined.announcement, writer.provenance(Optional.empty(), 0))
                .forEach(write -> operations.add(write.operation(client, layout)));
        // Any result other than a confirmed commit triggers another check.
        return client.multi(operations).thenApply(MultiResult.Applied.class::isInstance);
    }

    private Optional<String> endOf(Member joined, Optional<Stored> nodeFound) {
        if (nodeFound.isEmpty()) {
            return Optional.of("its record is gone");
        }
        NodeRecord node =
                ZooKeeperRecordStore.versioned(nodeKey, nodeFound.get()).value();
        long incarnation = joined.announcement.incarnation();
        if (node.incarnation() != incarnation) {
            return Optional.of("incarnation " + node.incarnation() + " has joined in the place of " + incarnation);
        }
        return node.fencing() == FencingState.FENCED
                ? Optional.of("incarnation " + incarnation + " is fenced: " + node.fencingProof())
                : Optional.empty();
    }

    private boolean isOwn(Stored live) {
        return client.session()
                .filter(session ->
                        session.zookeeper().getSessionId() == live.stat().getEphemeralOwner())
                .isPresent();
    }

    private CompletableFuture<Boolean> leave() {
        end();
        return turn++ == 0 ? CompletableFuture.completedFuture(false) : deleteOwnAnnouncement();
    }

    private CompletableFuture<Boolean> deleteOwnAnnouncement() {
        String path = layout.path(liveKey);
        return client.get(path)
                .thenCompose(found -> found.filter(this::isOwn).isPresent()
                        ? client.delete(path, found.get().stat().getVersion())
                        : CompletableFuture.completedFuture(false));
    }

    /** One membership, from a join to its end. */
    private static final class Member {
        private final LiveNode announcement;
        private final Listener listener;
        private @Nullable PathWatch watch;
        private boolean isVerifying;
        private boolean isHinted;
        private boolean hasComplained;

        Member(LiveNode announcement, Listener listener) {
            this.announcement = announcement;
            this.listener = listener;
        }
    }
}
