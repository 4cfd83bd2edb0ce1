package io.drover.runtime;

import io.drover.coordination.Change;
import io.drover.coordination.CommitOutcome;
import io.drover.coordination.RecordKey;
import io.drover.coordination.Transaction;
import io.drover.coordination.Versioned;
import io.drover.engine.migration.MigrationOffer;
import io.drover.engine.migration.Recovery;
import io.drover.engine.migration.Refusal;
import io.drover.engine.migration.RefusalCause;
import io.drover.hypervisor.FileMoveChecks;
import io.drover.hypervisor.HostFacts;
import io.drover.model.NodeId;
import io.drover.model.OperationId;
import io.drover.model.UsualSettings;
import io.drover.model.VmId;
import io.drover.model.operation.MoveProgress;
import io.drover.model.settings.ClusterSettings;
import io.drover.model.vm.GuestControl;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.GuestStatus;
import io.drover.model.vm.MigrationResult;
import io.drover.model.vm.Phase;
import io.drover.model.vm.StoragePlan;
import io.drover.model.vm.VmRecord;
import io.drover.model.vm.VmSpec;
import io.drover.node.EmptyHost;
import io.drover.node.MemoryRecords;
import io.drover.node.TestLog;
import io.drover.node.move.MoveHost;
import io.drover.node.move.MovePorts;
import io.drover.node.move.Moves;
import io.drover.node.port.NodeObserver;
import io.drover.node.port.Permit;
import io.drover.runtime.host.HostGuests;
import io.drover.runtime.process.EventLoop;
import io.drover.runtime.process.Workers;
import io.drover.transport.Channels;
import io.drover.transport.MigrationClient;
import io.drover.transport.MigrationServer;
import io.drover.transport.MovePlace;
import io.drover.transport.TargetInquiries;
import io.grpc.Server;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** What an agent is to moves: a loop, workers, a server. Its death leaves the host's guests as they are. */
final class TestAgent implements AutoCloseable, MoveHost, MovePlace.Knowledge, NodeObserver {
    final FakeHosts.Host host;
    final TargetInquiries targets;
    final TestLog log = new TestLog();
    final List<MigrationResult> results = new CopyOnWriteArrayList<>();
    final List<RefusalCause> refusals = new CopyOnWriteArrayList<>();
    final List<MoveProgress> progress = new CopyOnWriteArrayList<>();
    final Map<NodeId, String> addresses = new ConcurrentHashMap<>();
    volatile HostFacts facts;
    volatile Optional<String> notAccepting = Optional.empty();
    volatile boolean isLeaseHeld = true;
    volatile ClusterSettings settings = UsualSettings.NEWEST;
    private final NodeId node;
    private final long incarnation;
    private final MemoryRecords records;
    private final Set<VmId> moving = ConcurrentHashMap.newKeySet();
    private final Set<VmId> hasDestroyed = ConcurrentHashMap.newKeySet();
    private final EventLoop loop;
    private final Workers workers;
    private final Workers urgent;
    private final Channels channels = new Channels();
    private final Moves moves;
    private final Server server;
    private final String address;
    private volatile boolean hasMoved;
    private volatile boolean isDead;

    TestAgent(NodeId node, long incarnation, FakeHosts hosts, MemoryRecords records) {
        this.node = node;
        this.incarnation = incarnation;
        this.records = records;
        this.host = hosts.host(node);
        this.facts = host.facts();
        this.loop = new EventLoop("loop-" + node, InstantSource.system(), Thread.NORM_PRIORITY);
        this.workers = new Workers("worker-" + node);
        this.urgent = new Workers("urgent-" + node);
        MovePlace place = new MovePlace(records, host, FileMoveChecks.NONE, workers, this);
        this.targets = new TargetInquiries(place, channels);
        HostGuests guests = new HostGuests(
                host, new EmptyHost(0).forcedStops(), FileMoveChecks.NONE, targets, workers, urgent, workers);
        this.moves = new Moves(
                new MovePorts(node, loop, records, guests, guests, new MigrationClient(channels), log, this, 0), this);
        records.watchAll(key -> loop.execute(() -> moves.recordHint(new VmId(key.name()))), () -> {});
        try {
            server = Channels.accept(
                            NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0)))
                    .addService(new MigrationServer(moves, place, targets))
                    .build()
                    .start();
            address = "127.0.0.1:" + server.getPort();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Where it is reached, or was before it died. */
    String address() {
        return address;
    }

    // ---- what is asked of its moves

    private <T> T ask(Supplier<T> question) {
        return loop.ask(() -> CompletableFuture.completedFuture(question.get()))
                .orTimeout(20, TimeUnit.SECONDS)
                .join();
    }

    void begin(Versioned<VmRecord> record) {
        loop.execute(() -> moves.begin(record));
    }

    void cancel(VmId vm, OperationId operation, int attempt) {
        loop.execute(() -> moves.cancel(vm, operation, attempt, "an operator asked"));
    }

    /** Whether no session deals with the VM, so that from now on no offer of the attempt is taken. */
    boolean voidAttempt(VmId vm, OperationId operation, int attempt) {
        return ask(() -> {
            if (moving.contains(vm)) {
                return false;
            }
            moves.voidAttempt(vm, operation, attempt);
            return true;
        });
    }

    Optional<MoveProgress> progressOf(VmId vm) {
        return ask(() -> moves.progress(vm));
    }

    /** Bytes promised to guests that are to arrive; a dead process promises nothing. */
    long promisedMemory() {
        return isDead ? 0 : ask(() -> moves.promisedMemory(Map.of()));
    }

    /** Whether it deals with a VM's guest and record now, in either role. */
    boolean isMoving(VmId vm) {
        return moving.contains(vm);
    }

    /** Whether it takes part in no move. */
    boolean isIdle() {
        return moving.isEmpty();
    }

    /** Whether a move has come to an end here, be it by a refusal, and none is left. */
    boolean isSettled() {
        return isIdle() && (hasMoved || !refusals.isEmpty());
    }

    /** Carries out what an agent without a session decides, once; the verdict. */
    Recovery.Verdict recover(VmId vm) {
        Versioned<VmRecord> record = records.find(RecordKey.of(vm)).orElseThrow();
        Optional<GuestStatus> guest =
                host.guests().stream().filter(status -> status.vm().equals(vm)).findFirst();
        Recovery.Verdict verdict = Recovery.decide(
                node,
                incarnation,
                record.value(),
                new Recovery.Situation(
                        guest.map(GuestStatus::state),
                        guest.filter(GuestStatus::isSending).isPresent(),
                        false,
                        Duration.ZERO,
                        false,
                        hasDestroyed.contains(vm)));
        if (verdict instanceof Recovery.Abandon) {
            host.abandonSending(vm);
        } else if (verdict instanceof Recovery.Destroy) {
            host.forget(vm);
            hasDestroyed.add(vm);
        } else if (verdict instanceof Recovery.Write write) {
            if (write.isNote()
                    && record.value().phase() instanceof Phase.Migrating migrating
                    && !voidAttempt(vm, migrating.operation(), migrating.attempt())) {
                return verdict;
            }
            CommitOutcome outcome = records.commit(Transaction.ofAgent(new Change.Update<>(record, write.next())))
                    .toCompletableFuture()
                    .join();
            if (outcome instanceof CommitOutcome.Committed && write.isResuming()) {
                host.control(vm, GuestControl.RESUME);
            }
        }
        return verdict;
    }

    Optional<GuestState> guest(VmId vm) {
        return host.state(vm);
    }

    // ---- its end

    /** Connections from others end; the process lives, and takes no new ones. */
    void cutConnections() {
        server.shutdownNow();
    }

    /** The process is gone, at once. */
    void die() {
        isDead = true;
        loop.close();
        server.shutdownNow();
        channels.close();
        workers.close();
        urgent.close();
    }

    /** Ends it, unless it has died. */
    @Override
    public void close() {
        if (!isDead) {
            List<String> defects = log.defects();
            die();
            if (!defects.isEmpty()) {
                throw new AssertionError("defects on node " + node + ": " + defects);
            }
        }
    }

    // ---- what moves ask of it and tell it

    @Override
    public NodeId self() {
        return node;
    }

    @Override
    public long incarnation() {
        return incarnation;
    }

    @Override
    public ClusterSettings settings() {
        return settings;
    }

    @Override
    public Optional<String> address(NodeId other) {
        return Optional.ofNullable(addresses.get(other));
    }

    @Override
    public HostFacts facts() {
        return facts;
    }

    @Override
    public CompletionStage<List<Refusal>> examine(MigrationOffer offer, StoragePlan plan) {
        return moves.examine(offer, plan);
    }

    @Override
    public Optional<String> notAccepting() {
        return notAccepting;
    }

    @Override
    public boolean isLeaseHeld() {
        return isLeaseHeld;
    }

    @Override
    public Permit permit() {
        return () -> isLeaseHeld;
    }

    @Override
    public void began(VmSpec vm) {
        moving.add(vm.id());
    }

    @Override
    public void holds(VmId vm) {}

    @Override
    public void ended(VmId vm) {
        hasMoved = true;
        moving.remove(vm);
    }

    @Override
    public void changed() {
        moving.forEach(
                vm -> moves.progress(vm).filter(latest -> latest.percent() > 0).ifPresent(progress::add));
    }

    @Override
    public void moveEnded(MigrationResult result) {
        results.add(result);
    }

    @Override
    public void guestRefused(RefusalCause cause) {
        refusals.add(cause);
    }
}
