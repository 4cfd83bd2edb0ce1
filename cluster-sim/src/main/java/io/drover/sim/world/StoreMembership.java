package io.drover.sim.world;

import io.drover.coordination.Candidate;
import io.drover.coordination.Coordination;
import io.drover.coordination.Membership;
import io.drover.coordination.NotAdmittedException;
import io.drover.coordination.RecordKey;
import io.drover.coordination.RecordKind;
import io.drover.coordination.RecordStore;
import io.drover.coordination.Versioned;
import io.drover.model.NodeId;
import io.drover.model.node.FencingState;
import io.drover.model.node.LiveNode;
import io.drover.model.node.NodeRecord;
import io.drover.sim.kernel.Program;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/** A node's membership: joining, and announcing the node again after a lost session. */
final class StoreMembership implements Membership {
    private static final long AGAIN = 1_000_000_000L;

    private final StoreClient client;
    private final Program program;
    private final RecordKey<NodeRecord> nodeKey;
    private final RecordKey<LiveNode> liveKey;
    private RecordStore.@Nullable Watch watch;
    private @Nullable LiveNode announced;
    private Listener listener = why -> {};
    private int turn;
    private boolean isVerifying;
    private boolean isHinted;

    /** Creates the membership of a node that has not joined. */
    StoreMembership(StoreClient client, Machine host) {
        this(client, host, host.id());
    }

    /** Creates the membership of an agent that may use any node name. */
    StoreMembership(StoreClient client, Machine host, NodeId self) {
        this.client = client;
        this.program = host.agent();
        this.nodeKey = RecordKey.of(self);
        this.liveKey = new RecordKey<>(RecordKind.LIVE, self.value());
    }

    /** Retries until the join succeeds or is refused. */
    @Override
    public CompletionStage<NodeRecord> join(Candidate candidate, LongFunction<LiveNode> announcement, Listener told) {
        leaveQuietly();
        int mine = ++turn;
        CompletableFuture<NodeRecord> joined = new CompletableFuture<>();
        tryJoin(mine, candidate, announcement, joined);
        return joined.thenApply(record -> {
            announced = announcement.apply(record.incarnation());
            listener = told;
            watch = client.watch(nodeKey, () -> verify(mine));
            return record;
        });
    }

    @Override
    public void close() {
        leaveQuietly();
        turn++;
        // If the announcement's owner cannot be determined, it expires with its session.
        var _ = client.owner(liveKey)
                .thenCompose(owner -> owner != 0 && owner == client.session()
                        ? client.isStored(List.of(Write.delete(liveKey, -1)))
                        : CompletableFuture.completedStage(false));
    }

    private void leaveQuietly() {
        announced = null;
        if (watch != null) {
            watch.close();
            watch = null;
        }
    }

    private record Both(Optional<Versioned<NodeRecord>> node, Optional<Versioned<LiveNode>> live) {}

    private CompletionStage<Both> both() {
        return client.read(nodeKey).thenCompose(node -> client.read(liveKey).thenApply(live -> new Both(node, live)));
    }

    private record Judged(Both found, Candidate.Entry entry) {}

    private CompletionStage<Judged> candidacy(Candidate candidate) {
        return both().thenCompose(found -> client.owner(liveKey)
                .thenCompose(owner -> client.changes(RecordKind.LIVE).thenApply(announcements -> {
                    Optional<LiveNode> other =
                            owner == client.session() ? Optional.empty() : found.live.map(Versioned::value);
                    return new Judged(found, candidate.enter(found.node.map(Versioned::value), other, announcements));
                })));
    }

    private void tryJoin(
            int mine, Candidate candidate, LongFunction<LiveNode> announcement, CompletableFuture<NodeRecord> joined) {
        if (mine != turn) {
            return;
        }
        var _ = candidacy(candidate).whenComplete((judged, failure) -> {
            if (failure != null) {
                program.after(AGAIN, () -> tryJoin(mine, candidate, announcement, joined));
                return;
            }
            if (judged.entry instanceof Candidate.Entry.Refused refused) {
                joined.completeExceptionally(new NotAdmittedException(refused));
                return;
            }
            Both found = judged.found;
            NodeRecord next = ((Candidate.Entry.Joins) judged.entry).next();
            List<Write> writes = new ArrayList<>();
            writes.add(
                    found.node.isPresent()
                            ? Write.update(nodeKey, found.node.get().version(), next)
                            : Write.create(nodeKey, next, 0));
            announce(writes, found.live, announcement.apply(next.incarnation()));
            var unusedStage = client.isStored(writes).thenAccept(stored -> {
                if (stored && mine == turn) {
                    joined.complete(next);
                } else if (!stored) {
                    program.after(AGAIN, () -> tryJoin(mine, candidate, announcement, joined));
                }
            });
        });
    }

    private void announce(List<Write> writes, Optional<Versioned<LiveNode>> old, LiveNode live) {
        old.ifPresent(found -> writes.add(Write.delete(liveKey, found.version())));
        writes.add(Write.create(liveKey, live, client.session()));
    }

    /** Checks that this is still the member and is announced, after each node record change and reconnection. */
    private void verify(int mine) {
        if (mine != turn || announced == null) {
            return;
        }
        if (isVerifying) {
            isHinted = true;
            return;
        }
        isVerifying = true;
        isHinted = false;
        var _ = both().whenComplete((found, failure) -> {
            if (failure == null) {
                confirm(mine, found);
            } else {
                verified(mine, false);
            }
        });
    }

    private void verified(int mine, boolean isConfirmed) {
        isVerifying = false;
        if (isHinted) {
            verify(mine);
        } else if (!isConfirmed && client.connection() == Coordination.Connection.CONNECTED) {
            program.after(AGAIN, () -> verify(mine));
        }
    }

    private void confirm(int mine, Both found) {
        LiveNode present = announced;
        if (mine != turn || present == null) {
            isVerifying = false;
            return;
        }
        Optional<String> end = endOf(present, found.node.map(Versioned::value));
        if (end.isPresent()) {
            leaveQuietly();
            isVerifying = false;
            listener.superseded(end.get());
            return;
        }
        var _ = client.owner(liveKey).whenComplete((owner, failure) -> {
            if (failure != null) {
                verified(mine, false);
                return;
            }
            if (owner == client.session()) {
                verified(mine, true);
                return;
            }
            List<Write> writes = new ArrayList<>();
            writes.add(Write.check(nodeKey, found.node.orElseThrow().version()));
            announce(writes, found.live, present);
            var unusedStage = client.isStored(writes).thenAccept(stored -> verified(mine, stored));
        });
    }

    private static Optional<String> endOf(LiveNode present, Optional<NodeRecord> node) {
        if (node.isEmpty()) {
            return Optional.of("its record is gone");
        }
        if (node.get().incarnation() != present.incarnation()) {
            return Optional.of("incarnation " + node.get().incarnation() + " has joined");
        }
        return node.get().fencing() == FencingState.FENCED
                ? Optional.of("incarnation " + present.incarnation() + " is fenced")
                : Optional.empty();
    }
}
