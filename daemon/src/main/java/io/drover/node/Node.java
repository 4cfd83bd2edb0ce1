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
import io.drover.node.port.Loop;
import io.drover.node.seat.CoordinatorSeat;
import io.drover.node.seat.FencingRunner;
import io.drover.node.update.RollingUpdateLeader;
import io.drover.node.update.UpdateParts;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * One run of a node's agent: it joins, manages its guests, reports, and takes part in the election. {@link Standing}
 * has its states. Runs on the node's loop unless noted otherwise.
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
    private final UpdateParts updates;
    private final RollingUpdateLeader updateLeader;
    private final LocalMoveHost moveHost = new LocalMoveHost(this);

    private volatile Standing standing = new Standing.NotJoined();
    private volatile Optional<HostFacts> facts = Optional.empty();
    private volatile Optional<String> hypervisorFailure = Optional.empty();

    /**
     * Creates a node that has not joined yet.
     *
     * @param lease the node's lease and voter, which do not wait for the node
     * @param updates the node's part in rolling updates
     * @param decide the engine: {@code Coordinator.decide}
     * @param probes supplies the current probe results
     * @param fatal receives the reason when the process must exit
     */
    public Node(
            Identity self,
            NodePorts ports,
            LeaseParts lease,
            UpdateParts updates,
            Function<ClusterView, List<Proposal>> decide,
            Supplier<List<ProbeStatus>> probes,
            ExitListener fatal) {
        this.self = self;
        this.ports = ports;
        this.loop = ports.loop();
        this.store = ports.coordination().records();
        this.lease = lease;
        this.updates = updates;
        this.records = new RecordReader(loop, store, ports.log(), lease.keeper()::isUnattended);
        this.joining = new Joining(self, ports, records, this::begin, this::hintAtFencing, this::keptOut, fatal);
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
                () -> standing.guestsToMove(),
                this::mayStay,
                this::hasLostLease,
                this::changed);
        this.departure = new Departure(
                self.id(),
                loop,
                store,
                () -> loop.instant().minus(lease.keeper().clockAhead()),
                lease.keeper()::isVoteNeeded);
        this.handOver = new QuorumHandOver(loop, lease.keeper(), departure, ports.parts()::server);
        this.shutdown = new ShutdownReadiness(leave, handOver, self.isWitness(), this::pollGuestsToMove);
        this.reporting =
                new Reporting(self, ports, lease, updates, probes, seat, neighbours, moves, storageMoves, leave);
        this.updateLeader = new RollingUpdateLeader(loop, seat, updates.leader(), ports.log());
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
        return facts;
    }

    /** Returns why the hypervisor does not answer, while that keeps the node from joining. Thread-safe. */
    public Optional<String> hypervisorFailure() {
        return hypervisorFailure;
    }

    /** Returns the incarnation the node last joined as, or 0 before it joins. Thread-safe. */
    public long incarnation() {
        return standing.incarnation();
    }

    Standing standing() {
        return standing;
    }

    /** Returns the node's latest report; empty before its first. Thread-safe. */
    public Optional<NodeReport> lastReport() {
        return reporting.lastSent();
    }

    /** See {@link GuestKeeper#recentPolls}. Thread-safe. */
    public List<GuestPoll> recentPolls() {
        return standing instanceof Standing.Joined joined ? joined.keeper().recentPolls() : List.of();
    }

    /** Returns whether the node is currently a member. Thread-safe. */
    public boolean isMember() {
        return standing instanceof Standing.Member;
    }

    /** Returns whether the node has polled its hypervisor and has no work in progress. */
    public boolean isAtRest() {
        return standing instanceof Standing.Member member
                && member.keeper().hasPolled()
                && member.keeper().isIdle()
                && !member.keeper().holdsHandOver()
                && moves.isIdle()
                && !leave.isLeaving();
    }

    /** Returns the new guests that are to be added to the cluster by themselves. */
    public List<VmId> guestsToAdd() {
        return standing instanceof Standing.Joined joined ? joined.keeper().toBeAdded() : List.of();
    }

    /** Returns whether Hyper-V may save a VM with its host, so that a shutdown need not wait for the VM. */
    private boolean mayStay(VmId vm) {
        return standing instanceof Standing.Joined joined
                && ports.moves().hasRegistrations()
                && joined.keeper().mayBeLeftToHypervisor(vm);
    }

    /** Returns whether the lease has run out. A node that has not listed its guests has just started, and may get one. */
    private boolean hasLostLease() {
        return standing.hasPolled()
                && lease.keeper().left().filter(Duration::isNegative).isPresent();
    }

    /** Starts the node. It decides nothing until it has joined. */
    public void start() {
        followVoters();
        resumeLease(followSettings());
        joinOnceHypervisorAnswers(true);
    }

    /** Keeps the lease informed of who the voters are, and where. */
    private void followVoters() {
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
    }

    /** Passes the cluster's settings on whenever they change. Completes when the lease has its terms. */
    private CompletionStage<Void> followSettings() {
        CompletableFuture<Void> termsKnown = new CompletableFuture<>();
        records.follow(RecordKey.CONFIG, found -> {
            ClusterSettings settings = found.orElse(ClusterSettings.UNSTORED);
            lease.keeper().termsAre(settings.lease(), settings.longestLease());
            joining.requireLevel(settings.featureLevel());
            ports.parts().settingsAre(settings);
            updates.tasks().ifPresent(tasks -> tasks.settingsAre(settings));
            updates.answers().settingsAre(settings);
            updateLeader.settingsAre(settings);
            termsKnown.complete(null);
        });
        return termsKnown;
    }

    /**
     * Renews the last agent's lease before joining, if this agent has a new data folder. Such an agent needs many calls
     * to join, while the lease of its host's guests is running out.
     */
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
                facts = Optional.of(found);
                new ListRecovery(self.id(), loop, store, records, lease).then(joining::start);
                return;
            }
            if (isFirst) {
                tell(Severity.WARNING, "waits to join until its hypervisor answers: " + failure.getMessage());
            }
            loop.after(ASK_HYPERVISOR, () -> joinOnceHypervisorAnswers(false));
        });
    }

    /** Makes the node a member, after a first join or a rejoin. The new incarnation replaces the previous one. */
    private void begin(NodeRecord record, VoterSet voters) {
        Standing before = standing;
        Map<VmId, Instant> lateStarts = Map.of();
        if (before instanceof Standing.Joined earlier) {
            lateStarts = earlier.keeper().lateStarts();
            earlier.keeper().close();
        }
        long incarnation = record.incarnation();
        GuestKeeper keeper = new GuestKeeper(
                new KeeperPorts(self.id(), loop, store, ports.guests(), ports.moves(), ports.log(), ports.observer()),
                new NodeLease(lease.keeper(), incarnation, lease.disk()),
                new KeeperListener(),
                self.localFolder());
        moveHost.recordIs(Optional.of(record));
        standing = new Standing.Member(incarnation, keeper);
        tell(Severity.INFO, "has joined the cluster");
        lease.keeper().votersAre(voters);
        lease.keeper().joined(incarnation);

        keeper.start(lateStarts);
        moveHost.facts().bootedAt().map(NodeEvent.HostBooted::new).ifPresent(keeper::feed);
        if (leave.isLeaving()) {
            keeper.feed(new NodeEvent.HostLeaves(true));
        }
        reporting.begin(incarnation, moveHost.facts(), keeper);
        if (before instanceof Standing.NotJoined) {
            records.follow(RecordKey.of(self.id()), moveHost::recordIs);
        }
        // A witness exists for the nodes that survive a failure, and they can coordinate themselves.
        if (!self.isWitness() && !seat.isCampaigning()) {
            campaign();
        }
    }

    /** Stands for election, and replaces a coordinator that falls silent. */
    private void campaign() {
        seat.campaign(ports.coordination().election());
        SilentCoordinator silence = new SilentCoordinator(
                self.id(),
                loop,
                lease,
                neighbours,
                seat,
                () -> moveHost.settings().failover().suspectAfter());
        reporting.onAnswer(silence::answered);
        silence.start();
    }

    /** Withdraws from the election, because a non-member must not decide for the cluster. */
    private void keptOut() {
        seat.withdraw();
    }

    private void tell(Severity severity, String text) {
        ports.log().tell(Reason.of(severity, EventKind.NODE, self.id(), text));
    }

    /** Has the keeper read the node's record, from which the keeper decides whether to rejoin. */
    private void hintAtFencing() {
        standing.feed(new NodeEvent.Hinted(WatchedRecord.NODE));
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
        standing.feed(new NodeEvent.HostLeaves(leaves));
        return shutdown.check(leaves);
    }

    private CompletionStage<List<VmId>> pollGuestsToMove() {
        CompletionStage<Void> polled = standing instanceof Standing.Joined joined
                ? joined.keeper().pollNow(HostLeave.READ_LIMIT)
                : CompletableFuture.completedFuture(null);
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
        // An agent that has not joined yet may still renew the lease of the last agent.
        boolean hasInherited =
                standing instanceof Standing.NotJoined && lease.keeper().incarnation() > 0;
        if (hasInherited) {
            joining.stop();
        }
        if (leave.isLeaving()) {
            lease.keeper().needsNoStandIn();
        }
        CompletionStage<Set<NodeId>> leaving = (isMember() || hasInherited) && !leave.isLeaving()
                ? departure.prepare(
                        lease.keeper(),
                        isMember() ? incarnation() : lease.keeper().incarnation(),
                        standDown(),
                        () -> standing instanceof Standing.Joined joined && joined.isEmptyBesides(Set.of()))
                : CompletableFuture.completedStage(Set.of());
        return leaving.thenCompose(others -> (isMember() || hasInherited) && !handOver.hasTimedOut()
                        ? departure.awaitOthers(lease.keeper().terms().duration(), others)
                        : CompletableFuture.completedStage(null))
                .thenCompose(_ -> departure.othersStay())
                .thenCompose(othersStay -> end().thenApply(isOnRecord -> new Stopped(isOnRecord, othersStay)));
    }

    /** Records that the guests run without a lease while the agent is away, and lets the migrations end. */
    private CompletionStage<Void> standDown() {
        CompletionStage<Boolean> recorded = standing instanceof Standing.Joined joined
                ? joined.keeper().standDown()
                : CompletableFuture.completedStage(true);
        return recorded.thenAccept(this::warnUnlessRecorded)
                .runAfterBoth(moves.windDown(GuestKeeper.STAND_DOWN_LIMIT), () -> {});
    }

    private void warnUnlessRecorded(boolean isRecorded) {
        if (!isRecorded) {
            tell(
                    Severity.WARNING,
                    "could not record in ZooKeeper that its VMs run without a lease; they are paused"
                            + " unless its agent is back within a minute");
        }
    }

    /** Ends all work. Completes with whether the records say that nothing remains on this node. */
    private CompletionStage<Boolean> end() {
        seat.withdraw();
        moves.dropAll("the agent stops");
        CompletionStage<Boolean> left = standing instanceof Standing.Joined joined
                ? endKeeper(joined)
                : CompletableFuture.completedStage(false);
        ports.coordination().membership().close();
        return left;
    }

    /** Leaves the guests to the watchdog process, and records the node's departure if none remains. */
    private CompletionStage<Boolean> endKeeper(Standing.Joined joined) {
        // What Hyper-V saves with its host needs no proof, and must not make the shutdown look like a failure.
        Set<VmId> staying = joined.keeper().inventory().stream()
                .map(GuestStatus::vm)
                .filter(vm -> leave.isLeaving() && mayStay(vm))
                .collect(Collectors.toSet());
        boolean isEmpty = joined.isEmptyBesides(staying);
        // The cluster does not wait for a node that has left, so a VM that is assigned meanwhile must not start.
        joined.keeper().close();
        return isEmpty ? departure.leave(joined.incarnation(), staying) : CompletableFuture.completedStage(false);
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
            if (standing instanceof Standing.Member(long incarnation, GuestKeeper keeper)) {
                standing = new Standing.Rejoining(incarnation, keeper);
            }
            joining.again(() -> standing instanceof Standing.Joined joined
                    && joined.keeper().isIdle());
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
