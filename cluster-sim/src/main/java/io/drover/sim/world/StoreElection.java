package io.drover.sim.world;

import io.drover.coordination.Coordination;
import io.drover.coordination.Election;
import io.drover.coordination.Epoch;
import io.drover.coordination.RecordKey;
import io.drover.coordination.Versioned;
import io.drover.model.NodeId;
import io.drover.sim.kernel.Dice;
import io.drover.sim.kernel.Kernel;
import io.drover.sim.kernel.Program;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Leader election using a queue of ephemeral places. The first in the queue writes the next epoch before it decides
 * anything, and steps down at the first sign of a lost connection.
 */
final class StoreElection implements Election {
    private static final long AGAIN = 200_000_000L;
    private static final long LATEST_NEWS = 1_500_000_000L;
    private static final long POLL_EVERY = 2_000_000_000L;

    private final StoreClient client;
    private final Program program;
    private final NodeId self;
    private final Dice dice;
    private final Kernel kernel;
    private @Nullable Listener listener;
    private @Nullable Epoch epoch;
    private @Nullable String place;
    private long mark;
    private long heardUntil;
    private int turn;
    private boolean isBusy;

    /** Creates the election for a node that is not campaigning yet. */
    StoreElection(World world, StoreClient client, Machine host) {
        this.client = client;
        this.program = host.agent();
        this.kernel = world.kernel();
        this.dice = host.dice().of("election " + program.life());
        this.self = host.id();
    }

    @Override
    public void campaign(Listener told) {
        listener = told;
        client.onConnection(state -> hear(() -> {
            if (state == Coordination.Connection.CONNECTED) {
                attend();
            } else {
                resign("the connection to ZooKeeper is not sure any more");
            }
        }));
        var _ = client.watchAll(
                key -> {
                    if (key.kind().equals(Place.KIND) || key.equals(RecordKey.EPOCH)) {
                        attend();
                    }
                },
                this::attend);
        program.every(POLL_EVERY, POLL_EVERY, this::attend);
    }

    /** Delivers connection events to the leader in order, through a queue that is sometimes slow. */
    private void hear(Runnable news) {
        long late = dice.chance(0.2) ? dice.between(0, LATEST_NEWS) : 0;
        heardUntil = Math.max(heardUntil, kernel.now() + late);
        if (heardUntil == kernel.now()) {
            news.run();
        } else {
            int life = program.life();
            kernel.after(heardUntil - kernel.now(), () -> program.run(life, news));
        }
    }

    @Override
    public void close() {
        resign("this node has withdrawn");
        listener = null;
        place = null;
        mark = 0;
        leaveForGood();
    }

    @Override
    public void overthrow(NodeId leader) {
        var _ = client.list(Place.KIND)
                .thenAccept(queue -> queue.stream()
                        .findFirst()
                        .filter(first -> first.value().node().equals(leader))
                        .ifPresent(first -> {
                            var unusedRemoval = client.isStored(List.of(Write.delete(first.key(), -1)));
                        }));
    }

    /**
     * Keeps removing this node's place until it campaigns again: the create may be in flight, or the node disconnected.
     */
    private void leaveForGood() {
        if (listener != null) {
            return;
        }
        var _ = client.list(Place.KIND).whenComplete((queue, failure) -> {
            if (listener == null && failure == null) {
                leaveOthers(queue);
            }
        });
        program.after(POLL_EVERY, this::leaveForGood);
    }

    /** Moves to the end of the queue, because another epoch has begun or this one cannot be written. */
    private void reenter(String why) {
        resign(why);
        leavePlace(this::attend);
    }

    private void leavePlace(Runnable then) {
        String left = place;
        place = null;
        if (left != null) {
            var _ = client.isStored(List.of(Write.delete(Place.key(left), -1))).thenAccept(stored -> then.run());
        }
    }

    private void resign(String why) {
        turn++;
        Epoch held = epoch;
        epoch = null;
        isBusy = false;
        if (held != null && listener != null) {
            listener.resigned(why);
        }
    }

    private void attend() {
        if (isBusy || listener == null || client.connection() != Coordination.Connection.CONNECTED) {
            return;
        }
        isBusy = true;
        int mine = ++turn;
        var _ = client.list(Place.KIND).whenComplete((queue, failure) -> {
            if (mine != turn) {
                return;
            }
            if (failure == null) {
                stand(mine, queue);
            } else {
                retry();
            }
        });
    }

    private void retry() {
        isBusy = false;
        program.after(AGAIN, this::attend);
    }

    private void stand(int mine, List<Versioned<Place>> queue) {
        leaveOthers(queue);
        Optional<Versioned<Place>> own = queue.stream()
                .filter(each -> mark != 0
                        && each.value().mark() == mark
                        && each.value().node().equals(self))
                .findFirst();
        if (own.isEmpty()) {
            enter(mine);
            return;
        }
        place = own.get().key().name();
        boolean isFirst = queue.get(0).key().equals(own.get().key());
        if (!isFirst) {
            isBusy = false;
            if (epoch != null) {
                resign("its place in the election is not the first any more");
            }
            return;
        }
        readEpoch(mine);
    }

    /** Removes this node's other places. An abandoned create may have succeeded and would block the queue. */
    private void leaveOthers(List<Versioned<Place>> queue) {
        for (Versioned<Place> each : queue) {
            if (each.value().node().equals(self) && each.value().mark() != mark) {
                var _ = client.isStored(List.of(Write.delete(each.key(), -1)));
            }
        }
    }

    private void enter(int mine) {
        mark = client.link.ensemble().writes().nextWriteId();
        Write entry = Write.create(Place.NEXT, new Place(self, mark), client.session());
        var _ = client.isStored(List.of(entry)).thenAccept(stored -> {
            if (mine == turn && stored) {
                isBusy = false;
                attend();
            } else if (mine == turn) {
                retry();
            }
        });
    }

    private void readEpoch(int mine) {
        var _ = client.read(RecordKey.EPOCH).whenComplete((seen, failure) -> {
            if (mine != turn) {
                return;
            }
            if (failure != null) {
                retry();
                return;
            }
            Epoch held = epoch;
            if (held == null) {
                claim(mine, seen);
                return;
            }
            isBusy = false;
            long stored = seen.map(Versioned::version).orElse(0);
            if (stored > held.number()) {
                reenter("another node has been elected");
            }
        });
    }

    private void claim(int mine, Optional<Versioned<Epoch>> seen) {
        long number = seen.map(Versioned::version).orElse(0) + 1L;
        Epoch next = Epoch.after(
                seen.map(Versioned::value), number, self, program.clock().instant());
        List<Write> writes = new ArrayList<>();
        writes.add(Write.check(Place.key(Objects.requireNonNull(place)), -1));
        if (seen.isPresent()) {
            writes.add(Write.update(RecordKey.EPOCH, seen.get().version(), next));
        } else {
            // The first epoch is 1: the record is created and then written.
            writes.add(Write.create(RecordKey.EPOCH, next, 0));
            writes.add(Write.update(RecordKey.EPOCH, 0, next));
        }
        client.claimsEpoch();
        var _ = client.isStored(writes).thenAccept(stored -> {
            if (mine != turn) {
                return;
            }
            if (!stored) {
                retry();
                return;
            }
            isBusy = false;
            epoch = next;
            if (listener != null) {
                listener.elected(next);
            }
        });
    }
}
