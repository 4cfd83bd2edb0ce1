package io.drover.node;

import io.drover.coordination.RecordKey;
import io.drover.coordination.RecordStore;
import io.drover.coordination.Versioned;
import io.drover.engine.agent.NodeEvent;
import io.drover.engine.agent.WatchedRecord;
import io.drover.engine.coordinator.round.Proposal;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.hypervisor.HostFacts;
import io.drover.model.ClusterSettings;
import io.drover.model.GuestStatus;
import io.drover.model.NodeRecord;
import io.drover.model.OperationId;
import io.drover.model.ProbeStatus;
import io.drover.model.Reason;
import io.drover.model.Severity;
import io.drover.model.Topic;
import io.drover.model.VmId;
import io.drover.model.VmRecord;
import io.drover.node.guests.GuestKeeper;
import io.drover.node.guests.KeeperPorts;
import io.drover.node.lease.NodeLease;
import io.drover.node.lease.TimedGuests;
import io.drover.node.move.MovePorts;
import io.drover.node.move.Moves;
import io.drover.node.move.StorageMoves;
import io.drover.node.port.Guests;
import io.drover.node.port.Loop;
import io.drover.node.seat.CoordinatorSeat;
import io.drover.node.seat.FencingRunner;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One life of a node's agent: joins, keeps its guests, reports, and takes part in the election. On the node's loop, but for
 * what says otherwise.
 */
public final class Node {
    private static final Duration ASK_HYPERVISOR = Duration.ofSeconds(1);

    private static final Duration LAST_PROMISE = Duration.ofSeconds(1);

    private final Identity self;
    private final NodePorts ports;
    private final Loop loop;
    private final RecordStore store;
    private final LeaseParts lease;
    private final Guests guests;
    private final RecordReader records;
    private final Joining joining;
    private final CoordinatorSeat seat;
    private final Neighbours neighbours;
    private final Moves moves;
    private final StorageMoves storageMoves;
    private final HostLeave leave;
    private final Departure departure;
    private final Reporting reporting;
    private final LocalMoveHost moveHost = new LocalMoveHost(this);

    private @Nullable GuestKeeper keeper;
    private volatile @Nullable HostFacts facts;

    private volatile boolean isMember;
    private volatile long incarnation;

    /**
     * A node that has not joined yet.
     *
     * @param lease its lease, and itself as a voter, which do not wait for it
     * @param decide the engine: {@code Coordinator::decide}
     * @param probes the present verdicts of its probes
     * @param fatal told why the process has to end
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
        this.guests = new TimedGuests(ports.guests(), loop, lease.keeper());
        this.records = new RecordReader(loop, store, ports.log());
        this.joining = new Joining(self, ports, records, this::begin, this::fenced, this::keptOut, fatal);
        this.seat = new CoordinatorSeat(
                loop,
                store,
                ports.log(),
                decide,
                new FencingRunner(self.id(), loop, lease.access(), ports.power(), ports.log()),
                ports.observer(),
                lease.keeper()::clockAhead);
        this.neighbours = new Neighbours(loop, store, ports.log(), lease.desk()::epochIs);
        MovePorts movePorts = new MovePorts(
                self.id(),
                loop,
                store,
                guests,
                ports.moves(),
                ports.streams(),
                ports.log(),
                ports.observer(),
                self.memoryReserve());
        this.moves = new Moves(movePorts, moveHost);
        this.storageMoves = new StorageMoves(movePorts, this::changed);
        this.leave = new HostLeave(self.id(), loop, store, ports.log(), this::guestsInMemory, this::changed);
        this.departure = new Departure(
                self.id(),
                loop,
                store,
                () -> loop.instant().minus(lease.keeper().clockAhead()),
                lease.keeper()::isVoteNeeded);
        this.reporting = new Reporting(self, ports, lease, probes, seat, neighbours, moves, storageMoves, leave);
        closedFor(lease.keeper()::tooSlowToLetGo);
    }

    /**
     * While this answers, the node asks to be given no VMs; those that it has stay. To be called before the start.
     *
     * @param why as {@link io.drover.model.NodeReport#closedFor} has it; asked on the node's loop, takes no time
     */
    public void closedFor(Supplier<Optional<String>> why) {
        reporting.closedFor(why);
    }

    // ---- its parts

    /** Its seat as the coordinator. */
    public CoordinatorSeat seat() {
        return seat;
    }

    /** Where the other agents are. */
    public Neighbours neighbours() {
        return neighbours;
    }

    /** Its moves. */
    public Moves moves() {
        return moves;
    }

    /** The host, as it was found at the start; empty before that. Any thread may ask. */
    public Optional<HostFacts> facts() {
        return Optional.ofNullable(facts);
    }

    /** As which it joined last; 0 before it has. Any thread may ask. */
    public long incarnation() {
        return incarnation;
    }

    /** Whether it is a member now. Any thread may ask. */
    public boolean isMember() {
        return isMember;
    }

    /** Whether it has looked around, and nothing is under way in it. */
    public boolean isAtRest() {
        return isMember
                && keeper != null
                && keeper.hasLooked()
                && keeper.isIdle()
                && moves.isIdle()
                && !leave.isLeaving();
    }

    private List<VmId> guestsInMemory() {
        return keeper == null
                ? List.of()
                : keeper.inventory().stream()
                        .filter(guest -> guest.state().isHere())
                        .map(GuestStatus::vm)
                        .toList();
    }

    // ---- joining

    /** Begins; nothing is decided here before the node has joined. */
    public void start() {
        neighbours.onChange(() -> lease.keeper().addressesAre(neighbours.addresses()));
        neighbours.start();
        records.follow(RecordKey.VOTERS, found -> found.ifPresent(lease.keeper()::votersAre));
        records.follow(RecordKey.CONFIG, found -> {
            ClusterSettings settings = found.orElse(ClusterSettings.DEFAULTS);
            lease.keeper().termsAre(settings.lease(), settings.longestLease());
        });
        joinOnceHypervisorAnswers(true);
    }

    /** It may be started after the agent, as when the host boots. */
    private void joinOnceHypervisorAnswers(boolean isFirst) {
        loop.when(ports.guests().facts(), (found, failure) -> {
            if (failure == null) {
                facts = found;
                joining.start();
                return;
            }
            if (isFirst) {
                tell(Severity.WARNING, "waits to join until its hypervisor answers: " + failure.getMessage());
            }
            loop.after(ASK_HYPERVISOR, () -> joinOnceHypervisorAnswers(false));
        });
    }

    /** The node has joined, for the first time of this process or anew: what it is from now on replaces what it was. */
    private void begin(NodeRecord joined) {
        boolean isFirst = keeper == null;
        Map<VmId, Instant> lateStarts = keeper == null ? Map.of() : keeper.lateStarts();
        if (keeper != null) {
            keeper.close();
        }
        moveHost.recordIs(Optional.of(joined));
        incarnation = joined.incarnation();
        isMember = true;
        tell(Severity.INFO, "joined, incarnation " + incarnation);
        lease.keeper().joined(incarnation);
        KeeperPorts with =
                new KeeperPorts(self.id(), loop, store, guests, ports.moves(), ports.log(), ports.observer());
        keeper = new GuestKeeper(with, new NodeLease(lease.keeper(), incarnation, lease.disk()), new KeeperListener());
        moveHost.keeperIs(keeper);
        keeper.start(lateStarts);
        reporting.begin(incarnation, moveHost.facts(), keeper);
        if (isFirst) {
            records.follow(RecordKey.of(self.id()), moveHost::recordIs);
        }
        if (!self.isWitness() && !seat.isCampaigning()) {
            // A witness is there for the nodes that outlive another one, and these can decide for themselves.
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

    /** Whoever is no node of the cluster decides nothing for it. */
    private void keptOut() {
        seat.withdraw();
    }

    private void tell(Severity severity, String text) {
        ports.log().tell(Reason.of(severity, Topic.NODE, self.id(), text));
    }

    private void fenced() {
        if (keeper != null) {
            // When it joins anew, its core says.
            keeper.feed(new NodeEvent.Hinted(WatchedRecord.NODE));
        }
    }

    /** Something that a report says has changed. */
    public void changed() {
        reporting.changed();
    }

    /** Reports now. */
    public void report() {
        reporting.report();
    }

    // ---- leaving

    /** The host shuts down, or does not after all. Ends with what is left here now. */
    public CompletionStage<HostLeave.Left> hostLeaves(boolean leaves) {
        return leave.leave(leaves);
    }

    /**
     * How a node has left.
     *
     * @param isOnRecord whether it is written down that nothing is left here
     * @param othersStay whether other nodes take part that are not leaving themselves
     */
    public record Stopped(boolean isOnRecord, boolean othersStay) {}

    /**
     * Leaves the cluster, once the others can do without this node's vote. Guests go on. If nothing is left here, that is
     * written down, so that nobody has to prove it.
     */
    public CompletionStage<Stopped> stop() {
        boolean isComingBack = isMember && !leave.isLeaving();
        // At once: the agents of the others may be about to stop as well.
        CompletionStage<Void> promised =
                isComingBack && !isEmpty() ? guestsGoOn() : CompletableFuture.completedStage(null);
        CompletionStage<Boolean> announced =
                isComingBack ? departure.announce(incarnation) : CompletableFuture.completedStage(false);
        return announced
                .thenCompose(unused -> isMember ? departure.awaitOthers() : CompletableFuture.completedStage(null))
                .thenCompose(unused -> promised)
                .thenCompose(unused -> departure.othersStay())
                .thenCompose(othersStay -> end().thenApply(isOnRecord -> new Stopped(isOnRecord, othersStay)));
    }

    /** The voters promise for the time without an agent. Ends once they have, or do not answer. */
    private CompletionStage<Void> guestsGoOn() {
        CompletableFuture<Void> promised = new CompletableFuture<>();
        loop.when(lease.keeper().goAway(), (done, failure) -> promised.complete(null));
        loop.after(LAST_PROMISE, () -> promised.complete(null));
        return promised;
    }

    private boolean isEmpty() {
        return keeper != null && keeper.hasLooked() && guestsInMemory().isEmpty();
    }

    private CompletionStage<Boolean> end() {
        seat.withdraw();
        moves.dropAll("the agent stops");
        boolean isEmpty = isEmpty();
        if (keeper != null) {
            // From now on the guard looks after the guests. Nobody waits for a node that has left, so what it is given
            // before that is on record must not begin here.
            keeper.close();
        }
        CompletionStage<Boolean> left =
                isEmpty ? departure.leave(incarnation) : CompletableFuture.completedStage(false);
        ports.coordination().membership().close();
        return left;
    }

    /** Passes the guest keeper's requests on to the rest of the node. */
    private final class KeeperListener implements GuestKeeper.Neighbourhood {
        @Override
        public void changed() {
            Node.this.changed();
        }

        /** Guests are not touched by that; until it has happened, the present keeper lets go of what it must. */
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
    }
}
