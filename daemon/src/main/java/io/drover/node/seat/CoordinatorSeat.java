package io.drover.node.seat;

import io.drover.coordination.CommitOutcome;
import io.drover.coordination.Election;
import io.drover.coordination.Epoch;
import io.drover.coordination.RecordKey;
import io.drover.coordination.RecordStore;
import io.drover.coordination.Transaction;
import io.drover.engine.coordinator.IdleRounds;
import io.drover.engine.coordinator.NodeOrders;
import io.drover.engine.coordinator.ResumeOrders;
import io.drover.engine.coordinator.Separations;
import io.drover.engine.coordinator.failover.ClosingOrders;
import io.drover.engine.coordinator.health.GuestResets;
import io.drover.engine.coordinator.requests.AwaitedReports;
import io.drover.engine.coordinator.requests.GuestNames;
import io.drover.engine.coordinator.requests.Request;
import io.drover.engine.coordinator.requests.SeveralVms;
import io.drover.engine.coordinator.requests.Verdict;
import io.drover.engine.coordinator.round.ClockStep;
import io.drover.engine.coordinator.round.Proposal;
import io.drover.engine.coordinator.scheduling.operations.RoleOrders;
import io.drover.engine.coordinator.scheduling.operations.StoppedRoles;
import io.drover.engine.coordinator.scheduling.operations.WindowsDrains;
import io.drover.engine.coordinator.scheduling.targets.StartOrder;
import io.drover.engine.coordinator.status.BlockedProbes;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.engine.coordinator.view.OldCopies;
import io.drover.engine.coordinator.view.ReadingOrders;
import io.drover.model.NodeId;
import io.drover.model.TimeOrder;
import io.drover.model.event.EventKind;
import io.drover.model.event.Reason;
import io.drover.model.event.Severity;
import io.drover.model.node.NodeRecord;
import io.drover.model.problem.RequestException;
import io.drover.model.report.NodeReport;
import io.drover.model.text.DurationText;
import io.drover.model.windows.ReadingOrder;
import io.drover.node.port.Log;
import io.drover.node.port.Loop;
import io.drover.node.port.NodeObserver;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Runs the coordinator while this node is leader. It tracks records and reports, runs the engine, and stores the
 * decisions. No state carries over between terms. All methods run on the node's loop, except those of
 * {@link Election.Listener}.
 */
public final class CoordinatorSeat implements Election.Listener {
    /** How often all records are reread, because notifications can be lost. */
    private static final Duration FULL_READ = Duration.ofSeconds(30);

    /** How often deadlines are checked. */
    private static final Duration TICK = Duration.ofMillis(500);

    /** The interval used while a node is silent, when every extra tick is downtime for its VMs. */
    private static final Duration FAST_TICK = Duration.ofMillis(100);

    /** How long requests may keep the engine from its round. A failover takes several rounds, and waits for each. */
    private static final Duration REQUESTS_TURN = Duration.ofMillis(100);

    /** How long a node that cannot decide stays out of the election. */
    private static final Duration STAND_BACK = Duration.ofSeconds(30);

    /** How often the times of a record are moved in vain, because an agent writes it too, before they are left alone. */
    private static final int MOVE_ATTEMPTS = 10;

    private final Loop loop;
    private final RecordStore store;
    private final Log log;
    private final IdleRounds rounds;
    private final NodeObserver observer;
    private final Supplier<Duration> clockOff;
    private final RecordMirror mirror;
    private final FencingRunner fencing;
    private final LatestReports heard = new LatestReports();
    private final SampleDisks samples = new SampleDisks();
    private final SuspectDisks suspects = new SuspectDisks();
    private final Separations separations = new Separations();
    private final WaitingRequests requests = new WaitingRequests();
    private final List<Runnable> listeners = new ArrayList<>();
    private final List<Loop.Repeated> ticking = new ArrayList<>();

    private Optional<Election> election = Optional.empty();
    private Optional<Epoch> epoch = Optional.empty();
    private Instant since = Instant.EPOCH;
    private CoordinatorClock clock;

    /** Whether the stored times are being moved. The records then disagree with each other, so nothing is decided. */
    private boolean isMovingTimes;

    private int storing;

    /** Refusals already logged. */
    private final Set<String> refused = new HashSet<>();

    private long nextRoundAt;
    private boolean isRoundPlanned;

    /** When the engine goes before the waiting requests; empty until one is decided after the engine's last round. */
    private OptionalLong engineDueAt = OptionalLong.empty();

    private Duration lastRoundTook = Duration.ZERO;

    /**
     * Creates an empty seat.
     *
     * @param decide the engine: {@code Coordinator.decide}
     * @param fencing gathers evidence about nodes that may be dead
     * @param clockOff how far this node's clock is ahead of most voters' time
     */
    public CoordinatorSeat(
            Loop loop,
            RecordStore store,
            Log log,
            Function<ClusterView, List<Proposal>> decide,
            FencingRunner fencing,
            NodeObserver observer,
            Supplier<Duration> clockOff) {
        this.loop = loop;
        this.store = store;
        this.log = log;
        this.rounds = new IdleRounds(decide);
        this.fencing = fencing;
        this.observer = observer;
        this.clockOff = clockOff;
        this.clock = new CoordinatorClock(loop, clockOff);
        this.nextRoundAt = loop.nanos();
        this.mirror = new RecordMirror(loop, store, log, FULL_READ, this::changed, this::letOthersLead);
        fencing.onAnswer(this::changed);
    }

    /** Enters the election. */
    public void campaign(Election joined) {
        election = Optional.of(joined);
        joined.campaign(this);
    }

    /** Returns whether this node is in the election. */
    public boolean isCampaigning() {
        return election.isPresent();
    }

    /** Leaves the election. If this node was leader, it has resigned by the time this returns. */
    public void withdraw() {
        election.ifPresent(Election::close);
        election = Optional.empty();
    }

    /** Asks for a silent coordinator to be replaced. */
    public void replace(NodeId silent) {
        election.ifPresent(joined -> joined.overthrow(silent));
    }

    /** Stands back, because other nodes may run a version that can decide. */
    private void letOthersLead(String why) {
        epoch.ifPresent(mine -> log.tell(Reason.of(
                Severity.ERROR,
                EventKind.LEADERSHIP,
                mine.coordinator(),
                "cannot coordinate: " + why + "; an agent of the version that wrote it can")));
        election.ifPresent(left -> {
            left.close();
            loop.after(STAND_BACK, () -> {
                if (election.isPresent()) {
                    left.campaign(this);
                }
            });
        });
    }

    @Override
    public void elected(Epoch won) {
        loop.execute(() -> {
            epoch = Optional.of(won);
            clock = new CoordinatorClock(loop, clockOff);
            isMovingTimes = false;
            since = instant();
            heard.clear();
            refused.clear();
            fencing.begin(this::instant);
            storing = 0;
            observer.elected(won.number());
            log.tell(Reason.of(
                    Severity.INFO, EventKind.COORDINATOR_ELECTED, won.coordinator(), "is the coordinator now"));
            ticking.add(loop.every(TICK, this::takeUpAgain));
            ticking.add(loop.every(TICK, this::checkClock));
            ticking.add(loop.every(Separations.POLL_EVERY, () -> view().ifPresent(separations::poll)));
            ticking.add(loop.every(FAST_TICK, () -> {
                if (isSeated() && isAnyoneSilent()) {
                    changed();
                }
            }));
            mirror.start();
        });
    }

    @Override
    public void resigned(String why) {
        loop.execute(() -> stepDown(why));
    }

    private void stepDown(String why) {
        if (epoch.isEmpty()) {
            return;
        }
        Epoch lost = epoch.get();
        epoch = Optional.empty();
        ticking.forEach(Loop.Repeated::cancel);
        ticking.clear();
        mirror.stop();
        observer.resigned();
        log.tell(Reason.of(
                Severity.INFO, EventKind.COORDINATOR_RESIGNED, lost.coordinator(), "no longer coordinates: " + why));
        requests.refuseAll(WaitingRequests.noCoordinator(why));
        tellListeners();
    }

    private Instant instant() {
        return clock.instant();
    }

    /** Returns the time to compare stored times with, also while this node is not the leader. */
    public Instant recordTime() {
        return epoch.isPresent() ? instant() : loop.instant().minus(clockOff.get());
    }

    /** Ends the term if its time is not that of most voters. */
    private void checkClock() {
        if (epoch.isEmpty() || isMovingTimes) {
            return;
        }
        Epoch mine = epoch.get();
        switch (clock.check(isSeated() && isAnyoneSilent())) {
            case CoordinatorClock.Finding.Keep _ -> {}
            case CoordinatorClock.Finding.Misjudged(Duration by) -> {
                log.tell(Reason.of(
                        Severity.WARNING,
                        EventKind.LEADERSHIP,
                        mine.coordinator(),
                        "uses a clock that is off by " + by.toSeconds()
                                + " s; the next coordinator uses the time of most voters"));
                queueAgain();
            }
            case CoordinatorClock.Finding.Stepped(ClockStep step) -> {
                if (isSeated()) {
                    isMovingTimes = true;
                    moveTimes(mine, step, new HashSet<>(), MOVE_ATTEMPTS);
                }
            }
        }
    }

    /**
     * Moves the stored times, and then hands over to a coordinator with the corrected time.
     *
     * @param moved the records that are done. A write with an unknown outcome counts, so that none is moved twice.
     */
    private void moveTimes(Epoch mine, ClockStep step, Set<Object> moved, int attemptsLeft) {
        if (!epoch.equals(Optional.of(mine))) {
            return;
        }
        int attempts = attemptsLeft;
        if (storing == 0) {
            Map<Object, Proposal> open =
                    step.proposals(mirror.records().view(mine.number(), since, instant(), heard.byNode()));
            open.keySet().removeAll(moved);
            if (open.isEmpty() || attempts-- == 0) {
                handOver("the clocks were set " + (step.size().isNegative() ? "back" : "forward") + " by "
                        + DurationText.format(Duration.ofSeconds(
                                step.size().abs().plusMillis(500).toSeconds())));
                return;
            }
            open.forEach((name, proposal) -> store(proposal, outcome -> {
                if (!(outcome instanceof CommitOutcome.Conflict)) {
                    moved.add(name);
                }
            }));
        }
        int left = attempts;
        loop.after(FAST_TICK, () -> moveTimes(mine, step, moved, left));
    }

    private void handOver(String why) {
        stepDown(why);
        queueAgain();
    }

    /** Goes to the back of the election's queue. */
    private void queueAgain() {
        election.ifPresent(anew -> {
            anew.close();
            anew.campaign(this);
        });
    }

    /** Returns whether any node that may run VMs is silent. */
    private boolean isAnyoneSilent() {
        Instant now = instant();
        for (NodeRecord node : mirror.records().nodes().values()) {
            if (heard.isSilent(node, now)) {
                return true;
            }
        }
        return false;
    }

    /** Returns whether this node is leader and can decide by the records. */
    public boolean isSeated() {
        return epoch.isPresent() && mirror.isLoaded() && !isMovingTimes;
    }

    /** Returns the current epoch while this node is leader. */
    public Optional<Epoch> epoch() {
        return epoch;
    }

    /** Returns whether no request or commit is pending. */
    public boolean isIdle() {
        return storing == 0 && requests.isEmpty();
    }

    /** Handles a node's report and returns its orders, or empty if this node is not the coordinator. */
    public Optional<NodeOrders> heard(NodeReport report) {
        fencing.heard(report);
        if (epoch.isEmpty()) {
            return Optional.empty();
        }
        if (heard.add(report, instant())) {
            takeUpAgain();
        }
        return Optional.of(isSeated() ? orders(report) : NodeOrders.NONE);
    }

    private NodeOrders orders(NodeReport report) {
        List<Request> waiting = requests.aside();
        NodeId node = report.node();
        // Most reports need no view, and one is costly to make.
        Supplier<ClusterView> view = () -> view().orElseThrow();
        return new NodeOrders(
                mirror.records().cancellations(node, heard::abilities),
                waiting.isEmpty() ? new TreeSet<>() : AwaitedReports.listings(view.get(), waiting, node),
                isWitness(node)
                        ? Map.of()
                        : samples.at(instant(), mirror.records().vms()),
                isWitness(node)
                        ? List.of()
                        : joined(suspects.heard(report, mirror.records().vms(), instant()), samples.parents()),
                ClosingOrders.of(
                        view,
                        mirror.records().nodes().values(),
                        mirror.records().vms(),
                        report),
                fencing.observationsFor(node),
                separations.due(node),
                report.windows().flatMap(_ -> WindowsDrains.order(view.get(), node)),
                report.windows()
                        .map(_ -> ReadingOrders.of(view.get(), requests.inquiry()))
                        .orElse(ReadingOrder.NONE),
                report.windows().map(_ -> RoleOrders.of(view.get(), node)).orElse(List.of()),
                report.windows().map(_ -> StoppedRoles.orders(view.get(), node)).orElse(List.of()),
                StartOrder.cleared(view, report),
                GuestResets.due(view, report),
                ResumeOrders.due(view, report),
                GuestNames.orders(mirror.records().vms(), waiting, report),
                joined(OldCopies.due(view, report), mirror.records().replicaOrders(view, report)),
                epoch.flatMap(
                        term -> BlockedProbes.practiceProbeFor(report, term.coordinator(), heard.byNode(), instant())));
    }

    private static <T> List<T> joined(List<T> first, List<T> second) {
        return first.isEmpty()
                ? second
                : Stream.concat(first.stream(), second.stream()).toList();
    }

    private boolean isWitness(NodeId node) {
        return Optional.ofNullable(mirror.records().nodes().get(node))
                .filter(NodeRecord::witness)
                .isPresent();
    }

    /** Re-evaluates everything, starting with deferred requests. */
    private void takeUpAgain() {
        requests.takeUpAgain();
        changed();
    }

    /** Adds a listener that runs on the loop whenever the coordinator's view changes. */
    public void onChange(Runnable listener) {
        listeners.add(listener);
    }

    /** Removes a listener added with {@link #onChange}. */
    public void forgetListener(Runnable listener) {
        listeners.remove(listener);
    }

    /** Returns the cluster view, or empty unless this node is leader. */
    public Optional<ClusterView> view() {
        return view(instant(), heard.byNode());
    }

    /** Returns the view for another time and other reports, to ask the engine what it would decide then. */
    public Optional<ClusterView> view(Instant now, Map<NodeId, NodeView.Heard> reports) {
        return isSeated()
                ? Optional.of(
                        fencing.seen(mirror.records().view(epoch.orElseThrow().number(), since, now, reports)))
                : Optional.empty();
    }

    /**
     * Answers a request once its changes are stored. Fails with {@link RequestException} if it is refused or this node
     * is not the leader.
     */
    public CompletionStage<AcceptedRequest> submit(Request request) {
        CompletableFuture<AcceptedRequest> answer = new CompletableFuture<>();
        if (enqueue(request, answer, 0)) {
            changed();
        }
        return answer;
    }

    /** Like {@link #submit}, for requests about one VM each. They are decided in order, and stored side by side. */
    public List<CompletableFuture<AcceptedRequest>> submitTogether(List<Request> parts) {
        List<CompletableFuture<AcceptedRequest>> answers = new ArrayList<>();
        for (Request part : parts) {
            answers.add(new CompletableFuture<>());
            enqueue(part, answers.getLast(), parts.size());
        }
        changed();
        return answers;
    }

    private boolean enqueue(Request request, CompletableFuture<AcceptedRequest> answer, int parts) {
        if (!isSeated()) {
            answer.completeExceptionally(WaitingRequests.noCoordinator("this node does not coordinate"));
            return false;
        }
        return requests.add(request, answer, loop.instant(), parts);
    }

    /** Coalesces a burst of changes into one round. Requests are not delayed. */
    private void changed() {
        long wait = nextRoundAt - loop.nanos();
        if (wait <= 0 || !requests.isEmpty()) {
            long begun = loop.nanos();
            if (isSeated() && storing == 0) {
                round();
            }
            tellListeners();
            // Leave as much time as the round took for other work, such as requests and reports.
            long ended = loop.nanos();
            nextRoundAt = ended + (ended - begun);
        } else if (!isRoundPlanned) {
            isRoundPlanned = true;
            loop.after(Duration.ofNanos(wait), () -> {
                isRoundPlanned = false;
                changed();
            });
        }
    }

    private void tellListeners() {
        List.copyOf(listeners).forEach(Runnable::run);
    }

    /** Lets requests and the engine take turns, so that neither can keep the other waiting. */
    private void round() {
        boolean isEngineDue = engineDueAt.isPresent() && loop.nanos() - engineDueAt.getAsLong() >= 0;
        if (isEngineDue || !requests.hasNext()) {
            runEngine();
        }
        if (!isSeated() || storing > 0 || !requests.hasNext()) {
            return;
        }
        if (engineDueAt.isEmpty()) {
            // Where rounds are long, requests still get half of the time.
            engineDueAt = OptionalLong.of(loop.nanos()
                    + TimeOrder.longer(REQUESTS_TURN, lastRoundTook).toNanos());
        }
        ClusterView view = view().orElseThrow();
        List<Request> parts = requests.nextParts();
        if (!parts.isEmpty()) {
            // The engine would take the preparation back, so the parts follow it at once.
            SeveralVms.preparation(view, parts)
                    .ifPresentOrElse(notes -> store(notes, _ -> decideParts()), this::decideParts);
        } else if (decide(requests.next().orElseThrow(), view).isEmpty()) {
            changed();
        }
    }

    /** Decides a request, and returns what is being stored for it. */
    private Optional<Proposal> decide(WaitingRequests.Waiting waiting, ClusterView view) {
        Optional<Verdict.Accepted> verdict = requests.decide(waiting, view, loop.instant(), this::handOver);
        verdict.ifPresent(
                accepted -> store(accepted.proposal(), outcome -> requests.conclude(waiting, accepted, outcome)));
        return verdict.map(Verdict.Accepted::proposal);
    }

    /** Decides the next parts for one turn, each as if those before it were stored. */
    private void decideParts() {
        Optional<ClusterView> view = view();
        long end = loop.nanos() + REQUESTS_TURN.toNanos();
        while (view.isPresent() && loop.nanos() - end < 0) {
            ClusterView soFar = view.get();
            view = requests.nextPart()
                    .flatMap(part -> decide(part, soFar)
                            .map(stored ->
                                    Optional.of(stored.appliedTo(soFar)).filter(_ -> !SeveralVms.affectsOthers(stored)))
                            .orElse(Optional.of(soFar)));
        }
        if (storing == 0) {
            loop.execute(this::changed);
        }
    }

    private void runEngine() {
        engineDueAt = OptionalLong.empty();
        long begun = loop.nanos();
        ClusterView view = view().orElseThrow();
        Optional<Proposal> lost = fencing.lostVoters(view);
        if (lost.isPresent()) {
            store(lost.get(), outcome -> {});
            return;
        }
        Optional<List<Proposal>> proposals = rounds.run(view);
        if (proposals.isEmpty()) {
            observer.skipped(view);
        }
        lastRoundTook = Duration.ofNanos(loop.nanos() - begun);
        observer.decided(view, lastRoundTook);
        fencing.perform(view);
        proposals.orElse(List.of()).forEach(proposal -> store(proposal, this::tellTooLarge));
    }

    /** Logs an oversized proposal only once, because it keeps being proposed. */
    private void tellTooLarge(CommitOutcome outcome) {
        if (outcome instanceof CommitOutcome.TooLarge tooLarge && refused.add(tooLarge.text())) {
            log.tell(Reason.of(Severity.ERROR, EventKind.OPERATION, "cluster", "cannot continue: " + tooLarge.text()));
        }
    }

    private void store(Proposal proposal, Consumer<CommitOutcome> then) {
        if (epoch.isEmpty()) {
            then.accept(new CommitOutcome.StaleEpoch(0));
            return;
        }
        Epoch mine = epoch.get();
        Optional<Transaction> transaction = mirror.records().transaction(mine.number(), proposal);
        if (transaction.isEmpty()) {
            then.accept(new CommitOutcome.Conflict("a record has changed"));
            return;
        }
        storing++;
        long begun = loop.nanos();
        loop.when(store.commit(transaction.get()), (outcome, failure) -> {
            observer.committed(outcome, Duration.ofNanos(loop.nanos() - begun));
            if (!epoch.equals(Optional.of(mine))) {
                then.accept(new CommitOutcome.StaleEpoch(mine.number()));
                return;
            }
            storing--;
            stored(proposal, transaction.get(), outcome);
            then.accept(outcome);
            if (storing == 0) {
                changed();
            }
        });
    }

    private void stored(Proposal proposal, Transaction transaction, CommitOutcome outcome) {
        if (outcome instanceof CommitOutcome.Committed committed) {
            mirror.records().committed(transaction, committed);
            proposal.reasons().forEach(log::tell);
        } else if (outcome instanceof CommitOutcome.StaleEpoch) {
            stepDown("another node was elected");
        } else {
            transaction.changes().forEach(change -> mirror.reread((RecordKey<?>) change.key()));
        }
    }
}
