package io.drover.node;

import io.drover.coordination.RecordKey;
import io.drover.coordination.RecordStore;
import io.drover.coordination.Versioned;
import io.drover.engine.agent.NodeEvent;
import io.drover.engine.agent.WatchedRecord;
import io.drover.engine.coordinator.round.Proposal;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.hypervisor.HostFacts;
import io.drover.model.NodeId;
import io.drover.model.OperationId;
import io.drover.model.VmId;
import io.drover.model.event.EventKind;
import io.drover.model.event.Reason;
import io.drover.model.event.Severity;
import io.drover.model.node.NodeRecord;
import io.drover.model.node.ProbeStatus;
import io.drover.model.node.VoterSet;
import io.drover.model.report.GuestPoll;
import io.drover.model.report.NodeReport;
import io.drover.model.settings.ClusterSettings;
import io.drover.model.vm.GuestStatus;
import io.drover.model.vm.VmRecord;
import io.drover.model.vm.VmSpec;
import io.drover.node.guests.GuestKeeper;
import io.drover.node.guests.KeeperPorts;
import io.drover.node.lease.NodeLease;
import io.drover.node.move.MovePorts;
import io.drover.node.move.Moves;
import io.drover.node.move.StorageMoves;
import io.drover.node.port.LocalServer;
import io.drover.node.port.Loop;
import io.drover.node.seat.CoordinatorSeat;
import io.drover.node.seat.FencingRunner;
import io.drover.node.update.HostAnswers;
import io.drover.node.update.HostTasks;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * One run of a node's agent: it joins, manages its guests, reports, and takes part in the election. Runs on the node's
 * loop unless noted otherwise.
 */
public final class Node {
    /** How long {@link #stop} may take, including the wait for this node's vote to be handed over. */
    public static final Duration STOP_LIMIT =
            Departure.VOTE_MOST.plus(GuestKeeper.STAND_DOWN_LIMIT).plusSeconds(10);

    private static final Duration ASK_HYPERVISOR = Duration.ofSeconds(1);

    private final Identity self;
    private final NodePorts ports;
    private final Loop loop;
    private final RecordStore store;
    private final LeaseParts lease;
    private final RecordReader records;
    private final Joining joining;
    private final CoordinatorSeat seat;
    private final Neighbours neighbours;
    private final Moves moves;
    private final StorageMoves storageMoves;
    private final HostLeave leave;
    private final Departure departure;
    private final QuorumHandOver handOver;
    private final ShutdownReadiness shutdown;
    private final Reporting reporting;
    private final LocalMoveHost moveHost = new LocalMoveHost(this);

    private final List<Consumer<ClusterSettings>> settingsListeners = new ArrayList<>();
    private volatile @Nullable GuestKeeper keeper;
    private volatile @Nullable HostFacts facts;
    private volatile Optional<String> hypervisorFailure = Optional.empty();

    private volatile boolean isMember;
    private volatile long incarnation;

    /**
     * Creates a node that has not joined yet.
     *
     * @param lease the node's lease and voter, which do not wait for the node
     * @param decide the engine: {@code Coordinator.decide}
     * @param probes supplies the current probe results
     * @param fatal receives the reason when the process must exit
     */
    public Node(
            Identity self,
            NodePorts ports,
            LeaseParts lease,
            Function<ClusterView, List<Proposal>> decide,
            Supplier<List<ProbeStatus>> probes,
            ExitListener fatal) {
        this.self = self;
        this.ports = ports;
        this.loop = ports.loop();
        this.store = ports.coordination().records();
        this.lease = lease;
        this.records = new RecordReader(loop, store, ports.log(), lease.keeper()::isUnattended);
        this.joining = new Joining(self, ports, records, this::begin, this::fenced, this::keptOut, fatal);
        this.seat = new CoordinatorSeat(
                loop,
                store,
                ports.log(),
                decide,
                new FencingRunner(self.id(), loop, lease.access(), ports.power(), ports.log()),
                ports.observer(),
                lease.keeper()::clockAhead);
        this.neighbours = new Neighbours(loop, store, ports.log(), lease.localVoter()::epochIs);
        MovePorts movePorts = new MovePorts(
                self.id(),
                loop,
                store,
                ports.guests(),
                ports.moves(),
                ports.streams(),
                ports.log(),
                ports.observer(),
                self.memoryReserve());
        this.moves = new Moves(movePorts, moveHost);
        this.storageMoves = new StorageMoves(movePorts, this::changed);
        this.leave = new HostLeave(
                self.id(),
                loop,
                store,
                ports.log(),
                this::guestsToMove,
                this::mayStay,
                this::hasLostLease,
                this::changed);
        this.departure = new Departure(
                self.id(),
                loop,
                store,
                () -> loop.instant().minus(lease.keeper().clockAhead()),
                lease.keeper()::isVoteNeeded);
        this.handOver = new QuorumHandOver(loop, lease.keeper(), departure);
        this.shutdown = new ShutdownReadiness(leave, handOver, self.isWitness(), this::pollGuestsToMove);
        this.reporting = new Reporting(self, ports, lease, probes, seat, neighbours, moves, storageMoves, leave);
        closedFor(lease.disk()::listTrouble);
    }

    /**
     * Closes the node to new VMs while the supplier returns a reason. Existing VMs stay. Call before starting.
     *
     * @param why see {@link io.drover.model.report.HealthReport#closedFor}; called on the node's loop, must not block
     */
    public void closedFor(Supplier<Optional<String>> why) {
        reporting.closedFor(why);
    }

    /**
     * Notes the {@linkplain io.drover.model.report.NodeReport#loginServers domain controllers} that the node needs.
     * Thread-safe.
     */
    public void loginServersAre(List<String> names) {
        reporting.loginServersAre(names);
    }

    /**
     * Sets the source of {@link io.drover.model.report.HostAbilities#hasTestedPlannedFailover}. Call it before
     * {@link #start}.
     *
     * @param hasPassed called on the node's loop for each report, must not block
     */
    public void plannedFailoverIsTested(BooleanSupplier hasPassed) {
        reporting.plannedFailoverIsTested(hasPassed);
    }

    /**
     * Sets the source of {@link io.drover.model.report.HealthReport#undeliveredAlerts}. Call it before {@link #start}.
     *
     * @param troubles called on the node's loop for each report, must not block
     */
    public void undeliveredAlertsAre(Supplier<Map<String, String>> troubles) {
        reporting.undeliveredAlertsAre(troubles);
    }

    /** See {@link io.drover.model.report.NodeReport#ensembleSize}. Thread-safe. */
    public void ensembleSizeIs(int size) {
        reporting.ensembleSizeIs(size);
    }

    /** Has the cluster's settings told when they are read and when they change. Call it before {@link #start}. */
    public void tellSettingsTo(Consumer<ClusterSettings> listener) {
        settingsListeners.add(listener);
    }

    /** Has rolling updates include this host, with these chores. Call it before {@link #start}. */
    public void updateHostBy(HostTasks tasks) {
        tellSettingsTo(tasks::settingsAre);
        reporting.updatesHost();
    }

    /** Has this host answer the questions of its turns in rolling updates. Call it before {@link #start}. */
    public void answerUpdatesBy(HostAnswers answers) {
        tellSettingsTo(answers::settingsAre);
        reporting.updatesAre(answers::facts);
    }

    /** Names the server that a host shutdown withdraws. Call it before {@link #start}. */
    public void serverIs(LocalServer server) {
        handOver.serverIs(server);
    }

    /** Returns the id of the host's current boot; empty if unknown. */
    public String bootId() {
        return self.bootId();
    }

    public CoordinatorSeat seat() {
        return seat;
    }

    public Neighbours neighbours() {
        return neighbours;
    }

    public Moves moves() {
        return moves;
    }

    /** Returns the host facts read at startup, or empty before that. Thread-safe. */
    public Optional<HostFacts> facts() {
        return Optional.ofNullable(facts);
    }

    /** Returns why the hypervisor does not answer, while that keeps the node from joining. Thread-safe. */
    public Optional<String> hypervisorFailure() {
        return hypervisorFailure;
    }

    /** Returns the incarnation the node last joined as, or 0 before it joins. Thread-safe. */
    public long incarnation() {
        return incarnation;
    }

    /** Returns the node's latest report; empty before its first. Thread-safe. */
    public Optional<NodeReport> lastReport() {
        return reporting.lastSent();
    }

    /** See {@link GuestKeeper#recentPolls}. Thread-safe. */
    public List<GuestPoll> recentPolls() {
        return Optional.ofNullable(keeper).map(GuestKeeper::recentPolls).orElse(List.of());
    }

    /** Returns whether the node is currently a member. Thread-safe. */
    public boolean isMember() {
        return isMember;
    }

    /** Returns whether the node has polled its hypervisor and has no work in progress. */
    public boolean isAtRest() {
        return isMember
                && keeper != null
                && keeper.hasLooked()
                && keeper.isIdle()
                && !keeper.holdsHandOver()
                && moves.isIdle()
                && !leave.isLeaving();
    }

    /** Returns the new guests that are to be added to the cluster by themselves. */
    public List<VmId> guestsToAdd() {
        return keeper == null ? List.of() : keeper.toBeAdded();
    }

    private List<VmId> guestsInMemory() {
        return keeper == null
                ? List.of()
                : keeper.inventory().stream()
                        .filter(guest -> guest.state().isHere())
                        .map(GuestStatus::vm)
                        .toList();
    }

    /** Returns the guests that the cluster would move or stop if the host shut down, or has saved for a move. */
    private List<VmId> guestsToMove() {
        GuestKeeper known = keeper;
        return known == null
                ? List.of()
                : known.inventory().stream()
                        .filter(guest -> guest.state().isHere() || known.hasMemoryToHandOver(guest.vm()))
                        .map(GuestStatus::vm)
                        .filter(vm -> !known.isLeftAlone(vm))
                        .toList();
    }

    private boolean mayStay(VmId vm) {
        return keeper != null && ports.moves().hasRegistrations() && keeper.mayBeLeftToHypervisor(vm);
    }

    /** A node that has not listed its guests yet has just started, and may still get a lease. */
    private boolean hasLostLease() {
        GuestKeeper known = keeper;
        return known != null
                && known.hasLooked()
                && lease.keeper().left().filter(Duration::isNegative).isPresent();
    }

    /** Starts the node. It decides nothing until it has joined. */
    public void start() {
        neighbours.onChange(() -> {
            lease.keeper().addressesAre(neighbours.addresses());
            neighbours.lookUpUnseen(lease.keeper().voters().members(), lease.keeper()::addressWas);
        });
        neighbours.start();
        records.follow(
                RecordKey.VOTERS,
                found -> found.ifPresent(voters -> {
                    lease.keeper().votersAre(voters);
                    neighbours.followVoters(
                            voters.members(), (voter, address) -> lease.keeper().addressesAre(Map.of(voter, address)));
                    neighbours.lookUpUnseen(voters.members(), lease.keeper()::addressWas);
                }));
        CompletableFuture<Void> termsKnown = new CompletableFuture<>();
        records.follow(RecordKey.CONFIG, found -> {
            ClusterSettings settings = found.orElse(ClusterSettings.UNSTORED);
            lease.keeper().termsAre(settings.lease(), settings.longestLease());
            joining.requireLevel(settings.featureLevel());

            settingsListeners.forEach(listener -> listener.accept(settings));
            termsKnown.complete(null);
        });
        resumeLease(termsKnown);
        joinOnceHypervisorAnswers(true);
    }

    /** An agent with a new data folder needs many calls to join, and the lease of its host's guests is running out. */
    private void resumeLease(CompletionStage<Void> termsKnown) {
        if (!self.folder().isSameRun()) {
            records.read(
                    RecordKey.of(self.id()),
                    found -> found.filter(last -> self.home().hasReplaced(last.home()))
                            .ifPresent(last -> loop.when(
                                    termsKnown,
                                    (known, failure) -> lease.keeper().resume(last.incarnation()))));
        }
    }

    /** Waits for the hypervisor, which may start after the agent, for example at boot. */
    private void joinOnceHypervisorAnswers(boolean isFirst) {
        loop.when(ports.guests().facts(), (found, failure) -> {
            hypervisorFailure = Optional.ofNullable(failure).map(Throwable::getMessage);
            if (failure == null) {
                facts = found;
                new ListRecovery(self.id(), loop, store, records, lease).then(joining::start);
                return;
            }
            if (isFirst) {
                tell(Severity.WARNING, "waits to join until its hypervisor answers: " + failure.getMessage());
            }
            loop.after(ASK_HYPERVISOR, () -> joinOnceHypervisorAnswers(false));
        });
    }

    /** Handles a first join or a rejoin. The new incarnation replaces the previous one. */
    private void begin(NodeRecord joined, VoterSet voters) {
        boolean isFirst = keeper == null;
        Map<VmId, Instant> lateStarts = keeper == null ? Map.of() : keeper.lateStarts();
        if (keeper != null) {
            keeper.close();
        }
        moveHost.recordIs(Optional.of(joined));
        incarnation = joined.incarnation();
        isMember = true;
        tell(Severity.INFO, "has joined the cluster");
        lease.keeper().votersAre(voters);
        lease.keeper().joined(incarnation);
        KeeperPorts with =
                new KeeperPorts(self.id(), loop, store, ports.guests(), ports.moves(), ports.log(), ports.observer());
        keeper = new GuestKeeper(
                with,
                new NodeLease(lease.keeper(), incarnation, lease.disk()),
                new KeeperListener(),
                self.localFolder());
        moveHost.keeperIs(keeper);
        keeper.start(lateStarts);
        moveHost.facts().bootedAt().map(NodeEvent.HostBooted::new).ifPresent(keeper::feed);
        if (leave.isLeaving()) {
            keeper.feed(new NodeEvent.HostLeaves(true));
        }
        reporting.begin(incarnation, moveHost.facts(), keeper);
        if (isFirst) {
            records.follow(RecordKey.of(self.id()), moveHost::recordIs);
        }
        if (!self.isWitness() && !seat.isCampaigning()) {
            // A witness exists for the nodes that survive a failure, and they can coordinate themselves.
            seat.campaign(ports.coordination().election());
            CoordinatorWatch watch = new CoordinatorWatch(
                    self.id(),
                    loop,
                    lease,
                    neighbours,
                    seat,
                    () -> moveHost.settings().failover().suspectAfter());
            reporting.onAnswer(watch::answered);
            watch.start();
        }
    }

    /** Withdraws from the election, because a non-member must not decide for the cluster. */
    private void keptOut() {
        seat.withdraw();
    }

    private void tell(Severity severity, String text) {
        ports.log().tell(Reason.of(severity, EventKind.NODE, self.id(), text));
    }

    private void fenced() {
        if (keeper != null) {
            // The core decides when to rejoin.
            keeper.feed(new NodeEvent.Hinted(WatchedRecord.NODE));
        }
    }

    /** Signals that the reported state has changed. */
    public void changed() {
        reporting.changed();
    }

    /** Sends a report immediately. */
    public void report() {
        reporting.report();
    }

    /**
     * Announces or cancels a host shutdown. Completes with what remains on the host now. The shutdown counts as noted
     * only once the host is drained and the others no longer depend on it.
     */
    public CompletionStage<HostLeave.Left> hostLeaves(boolean leaves) {
        if (keeper != null) {
            keeper.feed(new NodeEvent.HostLeaves(leaves));
        }
        return shutdown.check(leaves);
    }

    private CompletionStage<List<VmId>> pollGuestsToMove() {
        CompletionStage<Void> polled =
                keeper == null ? CompletableFuture.completedFuture(null) : keeper.pollNow(HostLeave.READ_LIMIT);
        return polled.thenApply(done -> leave.awaited());
    }

    /**
     * Describes how a node left.
     *
     * @param isOnRecord whether the records say that nothing remains on this node
     * @param othersStay whether there are other members that are not leaving too
     */
    public record Stopped(boolean isOnRecord, boolean othersStay) {}

    /**
     * Leaves the cluster once the others no longer need this node's vote. Guests keep running. If none remain, that is
     * recorded so that it does not have to be proved.
     */
    public CompletionStage<Stopped> stop() {
        // An agent that has not joined yet may still renew the lease of the last one.
        boolean hasInherited = keeper == null && lease.keeper().incarnation() > 0;
        if (hasInherited) {
            joining.stop();
        }
        if (leave.isLeaving()) {
            lease.keeper().needsNoStandIn();
        }
        CompletionStage<Set<NodeId>> leaving = (isMember || hasInherited) && !leave.isLeaving()
                ? departure.prepare(
                        lease.keeper(),
                        isMember ? incarnation : lease.keeper().incarnation(),
                        standDown(),
                        this::isEmpty)
                : CompletableFuture.completedStage(Set.of());
        return leaving.thenCompose(others -> (isMember || hasInherited) && !handOver.hasTimedOut()
                        ? departure.awaitOthers(lease.keeper().terms().duration(), others)
                        : CompletableFuture.completedStage(null))
                .thenCompose(_ -> departure.othersStay())
                .thenCompose(othersStay -> end().thenApply(isOnRecord -> new Stopped(isOnRecord, othersStay)));
    }

    private CompletionStage<Void> standDown() {
        CompletionStage<Void> guestsRest = keeper == null
                ? CompletableFuture.completedStage(null)
                : keeper.standDown().thenAccept(isStored -> {
                    if (!isStored) {
                        tell(
                                Severity.WARNING,
                                "could not record in ZooKeeper that its VMs run without a lease; they are paused"
                                        + " unless its agent is back within a minute");
                    }
                });
        return guestsRest.runAfterBoth(moves.windDown(GuestKeeper.STAND_DOWN_LIMIT), () -> {});
    }

    private boolean isEmpty() {
        return keeper != null && keeper.hasLooked() && guestsInMemory().isEmpty();
    }

    private CompletionStage<Boolean> end() {
        seat.withdraw();
        moves.dropAll("the agent stops");
        // What Hyper-V saves with its host needs no proof, and must not make the shutdown look like a failure.
        Set<VmId> staying = keeper != null && leave.isLeaving()
                ? keeper.inventory().stream()
                        .map(GuestStatus::vm)
                        .filter(this::mayStay)
                        .collect(Collectors.toSet())
                : Set.of();
        boolean isEmpty = keeper != null && keeper.hasLooked() && staying.containsAll(guestsInMemory());
        if (keeper != null) {
            // The watchdog process takes over the guests here. The cluster does not wait for a node that has left, so a
            // VM
            // assigned before the departure is recorded must not start.
            keeper.close();
        }
        CompletionStage<Boolean> left =
                isEmpty ? departure.leave(incarnation, staying) : CompletableFuture.completedStage(false);
        ports.coordination().membership().close();
        return left;
    }

    /** Passes the guest keeper's requests on to the rest of the node. */
    private final class KeeperListener implements GuestKeeper.Neighbourhood {
        @Override
        public void changed() {
            Node.this.changed();
        }

        /** Rejoining does not affect guests. Until it completes, the current keeper self-fences as needed. */
        @Override
        public void rejoin(String why) {
            tell(Severity.WARNING, "rejoins: " + why);
            moves.dropAll("the node rejoins: " + why);
            isMember = false;
            joining.again(() -> keeper == null || keeper.isIdle());
        }

        @Override
        public void beginMove(Versioned<VmRecord> vm) {
            moves.begin(vm);
        }

        @Override
        public void moveStorage(Versioned<VmRecord> vm) {
            storageMoves.begin(vm);
        }

        @Override
        public void voidAttempt(VmId vm, OperationId operation, int attempt) {
            moves.voidAttempt(vm, operation, attempt);
        }

        @Override
        public void recordRead(VmId vm) {
            moves.recordHint(vm);
        }

        @Override
        public void leaseIs(boolean isHeld) {
            moves.leaseIs(isHeld);
        }

        @Override
        public boolean isOnShare(VmSpec vm) {
            return reporting.isOnShare(vm);
        }

        @Override
        public BiFunction<VmSpec, GuestStatus, GuestStatus> diskEffects() {
            return reporting.diskEffects();
        }
    }
}
