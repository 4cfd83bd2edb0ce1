package io.drover.sim.world;

import io.drover.coordination.CommitOutcome;
import io.drover.coordination.Coordination;
import io.drover.coordination.CoordinationException;
import io.drover.coordination.Listing;
import io.drover.coordination.RecordKey;
import io.drover.coordination.RecordKind;
import io.drover.coordination.RecordStore;
import io.drover.coordination.Transaction;
import io.drover.coordination.UnreadableRecordException;
import io.drover.coordination.Versioned;
import io.drover.coordination.WriteEvidence.Fate;
import io.drover.model.NodeId;
import io.drover.node.port.Failures;
import io.drover.sim.kernel.Dice;
import io.drover.sim.kernel.Kernel;
import io.drover.sim.kernel.Program;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/**
 * A process's connection to the simulated ZooKeeper, with the semantics of the real adapter. It uses one server at a
 * time and its reads never go back in time. Calls in flight when a connection breaks either fail or are resolved after
 * reconnecting. Callbacks run in the owning process.
 */
public final class StoreClient implements RecordStore {
    /** How long a session outlives its client, nanoseconds. */
    public static final long SESSION = 5_000_000_000L;

    private static final long MILLI = 1_000_000L;
    private static final long SETTLE_LIMIT = SESSION * 2;
    private static final String NEWER = "a newer version has written it";
    private static final String CLOSED = "the connection to ZooKeeper has been closed";
    private static final byte[] NO_BYTES = new byte[0];

    private final Kernel kernel;
    private final Machine host;
    private final NodeId writer;
    private final Program program;
    private final Dice dice;
    final StoreLink link;
    private long epochSession;
    final StoreWatches watches;
    private final List<Lost> lost = new ArrayList<>();
    private final List<Deferred> deferred = new ArrayList<>();

    /** When each commit was sent that has no outcome yet. */
    private final List<Long> openCommits = new ArrayList<>();

    private record Lost(List<Write> writes, long writeId, long session, Consumer<Fate> then, long since) {}

    /** Creates a client, which starts connecting immediately. */
    public StoreClient(World world, Machine host) {
        this(world, host, host.id());
    }

    StoreClient(World world, Machine host, NodeId writer) {
        this.kernel = world.kernel();
        this.host = host;
        this.writer = writer;
        this.program = host.agent();
        this.dice = host.dice().of("store client " + program.life());
        this.link = new StoreLink(world, host, dice, this::connected, this::giveUpOverdue);
        this.watches = new StoreWatches(link, program);
        link.ensemble().enrol(this);
        link.connect();
    }

    /** Closes the session if a server is reachable; otherwise it expires. Pending calls fail. */
    public void close() {
        if (link.isClosed) {
            return;
        }
        link.breakCalls();
        List.copyOf(lost).forEach(write -> write.then.accept(Fate.UNKNOWN));
        List.copyOf(deferred).forEach(waiting -> waiting.fail(CLOSED));
        link.endSession();
        drop();
    }

    /** Drops the client silently because its process has died. */
    public void drop() {
        link.drop();
        link.ensemble().dismiss(this);

        lost.clear();
        deferred.clear();
        watches.clear();
    }

    /** Returns the known connection state. */
    public Coordination.Connection connection() {
        return link.state;
    }

    /** Returns the session ID, or 0 if there is none. */
    public long session() {
        return link.session;
    }

    @Override
    public <T> CompletionStage<Optional<Versioned<T>>> read(RecordKey<T> key) {
        return ask(at -> {
                    Stamp stamp = link.ensemble().read(at, key);
                    Optional<Versioned<T>> found =
                            stamp == null ? Optional.empty() : Optional.of(versioned(key, stamp));
                    return Optional.of(found)
                            .filter(record -> record.isEmpty()
                                    || !link.ensemble().writes().isUnreadable(key));
                })
                .thenApply(found -> found.orElseThrow(() -> unreadable(key)));
    }

    private static CompletionException unreadable(RecordKey<?> key) {
        return new CompletionException(
                new UnreadableRecordException(key + ": " + NEWER, new IllegalArgumentException(NEWER)));
    }

    @Override
    public <T> CompletionStage<List<Versioned<T>>> list(RecordKind<T> kind) {
        return survey(kind).thenApply(Listing::records);
    }

    @Override
    public <T> CompletionStage<Listing<T>> survey(RecordKind<T> kind) {
        return ask(at -> {
            List<Versioned<T>> all = new ArrayList<>();
            SortedMap<String, String> unreadable = new TreeMap<>();
            link.ensemble().list(at, kind).forEach((key, stamp) -> {
                if (link.ensemble().writes().isUnreadable(key)) {
                    unreadable.put(key.name(), NEWER);
                } else {
                    all.add(versioned(cast(key), stamp));
                }
            });
            return new Listing<>(all, unreadable);
        });
    }

    @SuppressWarnings("unchecked") // a key's kind fixes the type of its record
    private static <T> RecordKey<T> cast(RecordKey<?> key) {
        return (RecordKey<T>) key;
    }

    @SuppressWarnings("unchecked") // a key's kind fixes the type of its record
    static <T> Versioned<T> versioned(RecordKey<T> key, Stamp stamp) {
        return new Versioned<>(
                key, (T) java.util.Objects.requireNonNull(stamp.value()), stamp.version(), stamp.created(), NO_BYTES);
    }

    /** Returns the session that owns a record, as a server sees it; 0 if it is not ephemeral. */
    CompletionStage<Long> owner(RecordKey<?> key) {
        return ask(at -> {
            Stamp stamp = link.ensemble().read(at, key);
            return stamp == null ? 0L : stamp.owner();
        });
    }

    /** Returns how many times a record of this kind has been created or deleted. */
    CompletionStage<Long> changes(RecordKind<?> kind) {
        return ask(at -> link.ensemble().tree.changes(kind));
    }

    private record Deferred(Runnable ask, CompletableFuture<?> answer, long since) {
        void fail(String why) {
            answer.completeExceptionally(new CoordinationException(why));
        }
    }

    private interface Reading<T> {
        T at(int server);
    }

    private <T> CompletionStage<T> ask(Reading<T> reading) {
        CompletableFuture<T> answer = new CompletableFuture<>();
        ask(answer, reading, kernel.now());
        return answer;
    }

    private <T> void ask(CompletableFuture<T> answer, Reading<T> reading, long since) {
        // Like the real adapter, wait for the next connection and retry, but only for a limited time.
        Deferred again = new Deferred(() -> ask(answer, reading, since), answer, since);
        if (link.isClosed) {
            program.after(MILLI, () -> again.fail(CLOSED));
            return;
        }
        if (!link.isConnected()) {
            deferred.add(again);
            return;
        }
        long id = link.beginCall(() -> deferred.add(again));
        int of = link.server;
        link.send(() -> {
            if (dice.chance(host.faultRates().refusal())) {
                host.noteRandomFault(0);
                link.reply(
                        id, () -> answer.completeExceptionally(new CoordinationException("the server is overloaded")));
                return;
            }
            T value = reading.at(of);
            long zxid = link.ensemble().appliedBy(of);
            link.reply(id, () -> {
                link.saw(zxid);
                answer.complete(value);
            });
        });
    }

    @Override
    public CompletionStage<CommitOutcome> commit(Transaction transaction) {
        List<Write> writes = StoreWrites.of(transaction);
        int checks = transaction.epoch().isPresent() ? 1 : 0;
        if (checks == 1 && epochSession != 0 && epochSession != link.session) {
            return staleEpoch(transaction.epoch().orElse(0L) + 1);
        }
        Long sentAt = kernel.now();
        openCommits.add(sentAt);
        return write(transaction.epoch(), writes)
                .whenComplete((result, failure) -> openCommits.remove(sentAt))
                .thenCompose(result -> {
                    if (result instanceof WritePipeline.Result.Refused refused && refused.index() < checks) {
                        return staleEpoch(transaction.epoch().orElse(0L) + 1);
                    } else if (result instanceof WritePipeline.Result.Refused refused) {
                        RecordKey<?> key = writes.get(refused.index()).key();
                        return settled(new CommitOutcome.Conflict(key + " has changed since it was read"));
                    }
                    return settled(new CommitOutcome.Committed(StoreWrites.written(transaction)));
                })
                .exceptionally(failure -> {
                    String why = String.valueOf(Failures.cause(failure).getMessage());
                    return why.startsWith("not") ? new CommitOutcome.Conflict(why) : new CommitOutcome.Unknown(why);
                });
    }

    /** Returns whether a commit that was sent before this time, in nanoseconds, may still arrive. */
    public boolean hasOpenCommitFrom(long before) {
        return openCommits.stream().anyMatch(sentAt -> sentAt < before);
    }

    /** Notes that this node writes an epoch, which holds only in the current session. */
    void claimsEpoch() {
        epochSession = link.session;
    }

    private static CompletionStage<CommitOutcome> settled(CommitOutcome outcome) {
        return CompletableFuture.completedStage(outcome);
    }

    private CompletionStage<CommitOutcome> staleEpoch(long ifUnknown) {
        return read(RecordKey.EPOCH)
                .handle((found, failure) -> new CommitOutcome.StaleEpoch(
                        failure == null
                                ? found.map(seen -> (long) seen.version()).orElse(ifUnknown)
                                : ifUnknown));
    }

    /** Sends writes as one transaction and returns whether they are known to be stored. */
    CompletionStage<Boolean> isStored(List<Write> writes) {
        return write(Optional.empty(), writes)
                .handle((result, failure) -> failure == null && result instanceof WritePipeline.Result.Applied);
    }

    private CompletionStage<WritePipeline.Result> write(Optional<Long> epoch, List<Write> writes) {
        CompletableFuture<WritePipeline.Result> answer = new CompletableFuture<>();
        if (!link.isConnected()) {
            program.after(
                    MILLI,
                    () -> answer.completeExceptionally(
                            new CoordinationException("not sent: no connection to ZooKeeper")));
            return answer;
        }
        long writeId = link.ensemble().writes().nextWriteId();
        long mySession = link.session;
        long id = link.beginCall(
                () -> lost.add(new Lost(writes, writeId, mySession, found -> settle(found, answer), kernel.now())));
        int of = link.server;
        int mine = link.connection;
        Consumer<WritePipeline.Result> reply = result -> {
            long zxid = link.ensemble().appliedBy(of);
            link.reply(id, () -> {
                link.saw(zxid);
                answer.complete(result);
            });
        };
        link.send(() -> {
            WritePipeline.Proposal proposal =
                    new WritePipeline.Proposal(writes, kernel.now(), writeId, mySession, writer, epoch, of, reply);
            link.ensemble().writes().propose(of, mine, proposal);
        });
        return answer;
    }

    private static void settle(Fate found, CompletableFuture<WritePipeline.Result> answer) {
        switch (found) {
            case STORED -> answer.complete(new WritePipeline.Result.Applied());
            case NOT_STORED ->
                answer.completeExceptionally(new CoordinationException("not stored: its answer was lost"));
            case UNKNOWN ->
                answer.completeExceptionally(
                        new CoordinationException("its answer was lost and it is unknown whether it was stored"));
        }
    }

    /** Asks the leader, after all earlier requests, for the fate of writes whose answers were lost. */
    private void settleLost() {
        List<Lost> unsettled = List.copyOf(lost);
        lost.clear();
        for (Lost write : unsettled) {
            long id = link.beginCall(() -> lost.add(write));
            int of = link.server;
            int mine = link.connection;
            link.send(() -> link.ensemble()
                    .writes()
                    .propose(
                            of,
                            mine,
                            new WritePipeline.Proposal(
                                    List.of(),
                                    kernel.now(),
                                    link.ensemble().writes().nextWriteId(),
                                    link.session,
                                    writer,
                                    Optional.empty(),
                                    of,
                                    result -> {
                                        Fate found = found(write);
                                        link.reply(id, () -> write.then.accept(found));
                                    })));
        }
    }

    private Fate found(Lost lostWrite) {
        return LostWriteCheck.of(
                lostWrite.writes,
                lostWrite.writeId,
                lostWrite.session == link.session,
                write -> link.ensemble().tree.latest(write.key()));
    }

    @Override
    public Watch watch(RecordKey<?> key, Runnable hint) {
        return watches.add(key, changed -> hint.run(), hint);
    }

    @Override
    public Watch watchAll(Consumer<RecordKey<?>> hint, Runnable everything) {
        return watches.add(null, hint, everything);
    }

    private void giveUpLost() {
        for (Lost write : List.copyOf(lost)) {
            if (kernel.now() - write.since > SETTLE_LIMIT) {
                lost.remove(write);
                write.then.accept(Fate.UNKNOWN);
            }
        }
    }

    private void giveUpOverdue() {
        giveUpLost();
        for (Deferred waiting : List.copyOf(deferred)) {
            if (kernel.now() - waiting.since > SESSION) {
                deferred.remove(waiting);
                waiting.fail("no connection to ZooKeeper");
            }
        }
    }

    private void connected() {
        settleLost();
        List<Deferred> waiting = List.copyOf(deferred);
        deferred.clear();
        waiting.forEach(each -> each.ask.run());
        watches.reconnected();
    }

    /** Adds a listener for connection state changes. */
    public void onConnection(Consumer<Coordination.Connection> listener) {
        link.onConnection(listener);
    }

    /** Returns whether any server is available. */
    public boolean canConnect() {
        return link.canConnect();
    }

    boolean isSettled() {
        return lost.isEmpty() && link.isSettled();
    }

    /** Notes that chance holds a server back for so many nanoseconds, which matters if this client uses it. */
    void noteLag(int server, long nanos) {
        if (link.server == server) {
            host.noteRandomFault(nanos);
        }
    }
}
