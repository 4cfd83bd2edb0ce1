package io.drover.node.seat;

import io.drover.coordination.CommitOutcome;
import io.drover.coordination.Election;
import io.drover.coordination.Epoch;
import io.drover.coordination.RecordKey;
import io.drover.coordination.RecordStore;
import io.drover.coordination.Transaction;
import io.drover.engine.coordinator.NodeOrders;
import io.drover.engine.coordinator.requests.AwaitedReports;
import io.drover.engine.coordinator.requests.Request;
import io.drover.engine.coordinator.round.Proposal;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.model.NodeId;
import io.drover.model.NodeReport;
import io.drover.model.ProblemException;
import io.drover.model.Reason;
import io.drover.model.Severity;
import io.drover.model.Topic;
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
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The coordinator's place: filled while this node leads. It keeps the records and the reports, lets the engine decide,
 * and stores what it decides. It remembers nothing from one leadership to the next. All methods run on the node's loop,
 * but for those of {@link Election.Listener}.
 */
public final class CoordinatorSeat implements Election.Listener {

    /** Time limits are looked at this often. */
    private static final Duration TICK = Duration.ofMillis(500);

    /** And this often while a node is silent: each tick more is time in which its VMs do not run. */
    private static final Duration WATCHFUL_TICK = Duration.ofMillis(100);

    /** So long a node that cannot decide leaves the lead to others. */
    private static final Duration STAND_BACK = Duration.ofSeconds(30);

    /** A coordinator whose time is off by more makes room for one that knows better. */
    private static final Duration MISTIMED = Duration.ofSeconds(10);

    private final Loop loop;
    private final RecordStore store;
    private final Log log;
    private final Function<ClusterView, List<Proposal>> decide;
    private final NodeObserver observer;
    private final Supplier<Duration> clockOff;
    private final RecordMirror mirror;
    private final FencingRunner fencing;
    private final LatestReports heard = new LatestReports();
    private final WaitingRequests requests = new WaitingRequests();
    private final List<Runnable> listeners = new ArrayList<>();
    private final List<Loop.Repeated> ticking = new ArrayList<>();

    private Optional<Election> election = Optional.empty();
    private Optional<Epoch> epoch = Optional.empty();
    private Instant since = Instant.EPOCH;
    private Duration clockAhead = Duration.ZERO;
    private int storing;

    /** Told once each. */
    private final Set<String> refused = new HashSet<>();

    private long nextLookAt;
    private boolean isLookPlanned;

    /**
     * An empty seat.
     *
     * @param decide the engine: {@code Coordinator::decide}
     * @param fencing asks others what has to be known of nodes that may be dead
     * @param clockOff by how much this node's clock is ahead of the time of most voters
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
        this.decide = decide;
        this.fencing = fencing;
        this.observer = observer;
        this.clockOff = clockOff;
        this.nextLookAt = loop.nanos();
        this.mirror = new RecordMirror(loop, store, log, this::changed, this::letOthersLead);
        fencing.onAnswer(this::changed);
    }

    /** Takes part in the election from now on. */
    public void campaign(Election joined) {
        election = Optional.of(joined);
        joined.campaign(this);
    }

    /** Whether it takes part in the election. */
    public boolean isCampaigning() {
        return election.isPresent();
    }

    /** Takes part in the election no more. Whoever led here has resigned when this returns. */
    public void withdraw() {
        election.ifPresent(Election::close);
        election = Optional.empty();
    }

    /** Another node should coordinate: the one that does is silent. */
    public void replace(NodeId silent) {
        election.ifPresent(joined -> joined.overthrow(silent));
    }

    /** Others may be of a version that can decide. */
    private void letOthersLead(String why) {
        epoch.ifPresent(mine -> log.tell(Reason.of(
                Severity.ERROR,
                Topic.LEADERSHIP,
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
            clockAhead = clockOff.get();
            since = instant();
            heard.clear();
            refused.clear();
            fencing.begin(this::instant);
            storing = 0;
            observer.elected(won.number());
            log.tell(Reason.of(
                    Severity.INFO, Topic.LEADERSHIP, won.coordinator(), "coordinates, epoch " + won.number()));
            ticking.add(loop.every(TICK, this::takeUpAgain));
            ticking.add(loop.every(TICK, this::checkClock));
            ticking.add(loop.every(WATCHFUL_TICK, () -> {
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
                Severity.INFO,
                Topic.LEADERSHIP,
                lost.coordinator(),
                "no longer coordinates, epoch " + lost.number() + ": " + why));
        requests.refuseAll(WaitingRequests.noCoordinator(why));
        tellListeners();
    }

    /**
     * The time by which this coordinator decides: that of most voters, as far as it was known when it took over. It never
     * jumps.
     */
    private Instant instant() {
        return loop.instant().minus(clockAhead);
    }

    /** Clocks were set, or little was known of them: what is stored goes by another time than this coordinator does. */
    private void checkClock() {
        Duration found = clockOff.get();
        if (epoch.isEmpty() || found.minus(clockAhead).abs().compareTo(MISTIMED) < 0) {
            return;
        }
        epoch.ifPresent(mine -> log.tell(Reason.of(
                Severity.WARNING,
                Topic.LEADERSHIP,
                mine.coordinator(),
                "uses a clock that is off by "
                        + found.minus(clockAhead).abs().toSeconds()
                        + " s; the next coordinator uses the time of most voters")));
        election.ifPresent(anew -> {
            anew.close();
            anew.campaign(this);
        });
    }

    /** Whether a node that may execute VMs is silent now. */
    private boolean isAnyoneSilent() {
        return mirror.records().nodes().values().stream().anyMatch(node -> heard.isSilent(node, instant()));
    }

    /** Whether this node leads and has read the records. */
    public boolean isSeated() {
        return epoch.isPresent() && mirror.isLoaded();
    }

    /** The present epoch, while this node leads. */
    public Optional<Epoch> epoch() {
        return epoch;
    }

    /** Whether no request waits and nothing is being stored. */
    public boolean isIdle() {
        return storing == 0 && requests.isEmpty();
    }

    /** A node reports. Ends with what is asked of it; empty if this node does not coordinate. */
    public Optional<NodeOrders> heard(NodeReport report) {
        if (epoch.isEmpty()) {
            return Optional.empty();
        }
        if (heard.add(report, instant())) {
            takeUpAgain();
        }
        return Optional.of(isSeated() ? orders(report.node()) : NodeOrders.NONE);
    }

    private NodeOrders orders(NodeId node) {
        List<Request> waiting = requests.aside();
        return new NodeOrders(
                mirror.records().cancellations(node),
                waiting.isEmpty() ? new TreeSet<>() : AwaitedReports.listings(view().orElseThrow(), waiting, node));
    }

    /** Looks at everything, and first at the requests that have been put aside. */
    private void takeUpAgain() {
        requests.takeUpAgain();
        changed();
    }

    /** Calls back on the loop after each change of what the coordinator knows. */
    public void onChange(Runnable listener) {
        listeners.add(listener);
    }

    /** Ends {@link #onChange}. */
    public void forgetListener(Runnable listener) {
        listeners.remove(listener);
    }

    /** All that is known; empty while this node does not lead. */
    public Optional<ClusterView> view() {
        return view(instant(), heard.byNode());
    }

    /** The same with other reports, at another moment: what would be decided then can be asked of the engine. */
    public Optional<ClusterView> view(Instant now, Map<NodeId, NodeView.Heard> reports) {
        return isSeated()
                ? Optional.of(
                        fencing.seen(mirror.records().view(epoch.orElseThrow().number(), since, now, reports)))
                : Optional.empty();
    }

    /**
     * Answers a request once what it changes is stored. Fails with {@link ProblemException} if it is refused or nobody
     * leads here.
     */
    public CompletionStage<AcceptedRequest> submit(Request request) {
        CompletableFuture<AcceptedRequest> answer = new CompletableFuture<>();
        if (!isSeated()) {
            answer.completeExceptionally(WaitingRequests.noCoordinator("this node does not coordinate"));
        } else if (requests.add(request, answer, loop.instant())) {
            changed();
        }
        return answer;
    }

    /** What comes in a burst is looked at together; requests do not wait. */
    private void changed() {
        long wait = nextLookAt - loop.nanos();
        if (wait <= 0 || !requests.isEmpty()) {
            long begun = loop.nanos();
            if (isSeated() && storing == 0) {
                round();
            }
            tellListeners();
            // As long as it took there is time for all else, such as requests and reports.
            long ended = loop.nanos();
            nextLookAt = ended + (ended - begun);
        } else if (!isLookPlanned) {
            isLookPlanned = true;
            loop.after(Duration.ofNanos(wait), () -> {
                isLookPlanned = false;
                changed();
            });
        }
    }

    private void tellListeners() {
        List.copyOf(listeners).forEach(Runnable::run);
    }

    private void round() {
        Optional<WaitingRequests.Waiting> request = requests.next();
        if (request.isPresent()) {
            WaitingRequests.Waiting waiting = request.get();
            requests.decide(waiting, view().orElseThrow(), loop.instant())
                    .ifPresentOrElse(
                            accepted -> store(
                                    accepted.proposal(), outcome -> requests.conclude(waiting, accepted, outcome)),
                            this::changed);
            return;
        }
        long begun = loop.nanos();
        ClusterView view = view().orElseThrow();
        Optional<Proposal> lost = fencing.lostVoters(view);
        if (lost.isPresent()) {
            store(lost.get(), outcome -> {});
            return;
        }
        List<Proposal> proposals = decide.apply(view);
        observer.decided(view, Duration.ofNanos(loop.nanos() - begun));
        fencing.perform(view);
        proposals.forEach(proposal -> store(proposal, this::tellTooLarge));
    }

    /** It is proposed again and again. */
    private void tellTooLarge(CommitOutcome outcome) {
        if (outcome instanceof CommitOutcome.TooLarge tooLarge && refused.add(tooLarge.text())) {
            log.tell(Reason.of(Severity.ERROR, Topic.OPERATION, "cluster", "cannot continue: " + tooLarge.text()));
        }
    }

    private void store(Proposal proposal, Consumer<CommitOutcome> then) {
        if (epoch.isEmpty()) {
            then.accept(new CommitOutcome.StaleEpoch(0));
            return;
        }
        Epoch mine = epoch.get();
        Optional<Transaction> transaction =
                mirror.records().transaction(mine.number(), proposal, heard::allReadStepPages);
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
        } else if (outcome instanceof CommitOutcome.StaleEpoch stale) {
            stepDown("epoch " + stale.seen() + " has begun");
        } else {
            transaction.changes().forEach(change -> mirror.reread((RecordKey<?>) change.key()));
        }
    }
}
