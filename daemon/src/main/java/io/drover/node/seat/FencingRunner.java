package io.drover.node.seat;

import io.drover.engine.coordinator.failover.EvidenceCollector;
import io.drover.engine.coordinator.failover.FencingDuties;
import io.drover.engine.coordinator.failover.FencingDuty;
import io.drover.engine.coordinator.failover.ObservationPlan;
import io.drover.engine.coordinator.round.Proposal;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.model.NodeId;
import io.drover.model.event.EventKind;
import io.drover.model.event.Grounds;
import io.drover.model.event.Reason;
import io.drover.model.event.Severity;
import io.drover.model.node.LeaseState;
import io.drover.model.node.PowerState;
import io.drover.model.node.VoterSet;
import io.drover.model.report.NodeReport;
import io.drover.model.report.ObservationOrder;
import io.drover.model.settings.Integration;
import io.drover.node.lease.VoterAccess;
import io.drover.node.port.Irreversible;
import io.drover.node.port.Log;
import io.drover.node.port.Loop;
import io.drover.node.port.Power;
import io.drover.node.port.VoterCalls;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Queries voters and fencing devices about nodes that may be dead, and passes the answers to the coordinator. Only one
 * query of a kind is in flight at a time. Runs on the node's loop.
 */
public final class FencingRunner {
    /** How long to wait for a voter before retrying. */
    private static final Duration VOTER_TIMEOUT = Duration.ofSeconds(1);

    /** The minimum pause before a query is repeated. */
    private static final Duration VOTER_PAUSE = Duration.ofMillis(200);

    /** Controllers are slow and need a new login for each query. */
    private static final Duration POWER_PAUSE = Duration.ofMillis(500);

    /** Every moment counts during a power-off, and the program issuing it may check only once a second. */
    private static final Duration ORDERED_PAUSE = Duration.ofMillis(100);

    /** The pause before a power-on that has had no effect is repeated. */
    private static final Duration POWER_ON_PAUSE = Duration.ofMinutes(1);

    private final NodeId self;
    private final Loop loop;
    private final VoterAccess voters;
    private final Power power;
    private final Log log;
    private final Map<Object, Instant> notBefore = new HashMap<>();

    private Runnable onAnswer = () -> {};
    private EvidenceCollector collector;
    private InstantSource time;
    private ObservationPlan observations = ObservationPlan.NONE;
    private boolean hasHeldLease;

    /** The devices that may be used, each with its {@link Power#settingOf}. */
    private Map<NodeId, Optional<Integration>> devices = Map.of();

    /** When this node was last without the lease that it once held, by the loop's clock. */
    private Optional<Instant> leaseLostAt = Optional.empty();

    public FencingRunner(NodeId self, Loop loop, VoterAccess voters, Power power, Log log) {
        this.self = self;
        this.loop = loop;
        this.voters = voters;
        this.power = power;
        this.log = log;
        this.collector = new EvidenceCollector(self, devices.keySet());
        this.time = loop;
    }

    /** Sets the listener for new evidence. */
    void onAnswer(Runnable listener) {
        onAnswer = listener;
    }

    /**
     * Starts a new term, discarding evidence from earlier ones.
     *
     * @param next the new coordinator's clock
     */
    void begin(InstantSource next) {
        time = next;
        collector = new EvidenceCollector(self, devices.keySet());
        leaseLostAt.ifPresent(at -> collector.wasCutOff(next.instant().minus(Duration.between(at, loop.instant()))));
        notBefore.clear();
        observations = ObservationPlan.NONE;
    }

    /** Notes when this node lacks its lease, even between terms, because an outage often ends with an election. */
    void heard(NodeReport report) {
        if (report.node().equals(self)) {
            hasHeldLease |= report.lease().state() == LeaseState.HELD;
            if (hasHeldLease && report.lease().state() != LeaseState.HELD) {
                leaseLostAt = Optional.of(loop.instant());
            }
        }
    }

    /** Returns the view with all evidence added. */
    ClusterView seen(ClusterView view) {
        followDevices(view);
        return collector.seen(view);
    }

    /**
     * The agent's copy of a BMC setting may be outdated, or be for an earlier host of that name. So it counts only while
     * the view agrees, and what it has reported is discarded with it.
     */
    private void followDevices(ClusterView view) {
        Map<NodeId, Optional<Integration>> next = new HashMap<>();
        for (NodeId node : power.nodes()) {
            Optional<Integration> setting = power.settingOf(node);
            if (setting.isEmpty()
                    || setting.equals(view.node(node)
                            .flatMap(found ->
                                    found.record().bmcIn(view.settings().integrations())))) {
                next.put(node, setting);
            }
        }
        if (!next.equals(devices)) {
            devices.forEach((node, before) -> {
                if (!before.equals(next.get(node))) {
                    collector.power(node, view.now(), PowerState.UNKNOWN);
                }
            });
            devices = next;
            collector.fenceableAre(next.keySet());
        }
    }

    /** Returns what a reading proves, which is nothing if the device that was asked may no longer be used. */
    private PowerState stateOf(NodeId node, Optional<Integration> asked, Power.Reading reading) {
        return asked.equals(devices.get(node)) ? reading.state() : PowerState.UNKNOWN;
    }

    /**
     * Proposes restoring the voter set the nodes use if the records have an older one or none. The records were lost in
     * that case, and relying on them could make a held lease look expired.
     */
    Optional<Proposal> lostVoters(ClusterView view) {
        VoterSet known = voters.known();
        return known.version() <= view.voters().version()
                ? Optional.empty()
                : Optional.of(new Proposal(
                        Optional.empty(),
                        List.of(new Proposal.Put.Voters(known)),
                        List.of(Reason.of(
                                Severity.WARNING,
                                EventKind.QUORUM,
                                "voters",
                                "are stored again, version " + known.version()
                                        + ": the cluster database had an older set"))));
    }

    /** Returns what a node is to observe, as of the last {@link #perform}. */
    List<ObservationOrder> observationsFor(NodeId observer) {
        return observations.ordersFor(observer);
    }

    /** Sends the queries that are due. */
    void perform(ClusterView view) {
        observations = ObservationPlan.of(view);
        for (FencingDuty duty : FencingDuties.of(view)) {
            switch (duty) {
                case FencingDuty.Revoke revoke -> revoke.voters().forEach(voter -> revoke(voter, revoke, view.epoch()));
                case FencingDuty.Announce announce ->
                    announce.nodes().forEach(voter -> announce(voter, announce, view.epoch()));
                case FencingDuty.AskPower ask ->
                    askPower(ask.node(), view.fencingEvidence().containsKey(ask.node()));
                case FencingDuty.SwitchOff off -> switchOff(off.node(), off.grounds());
                case FencingDuty.SwitchOn on -> switchOn(on.node());
            }
        }
    }

    /** Identifies a query, so that a repeat waits for the earlier answer. */
    private record Question(String kind, NodeId whom, Object about) {}

    private void revoke(NodeId voter, FencingDuty.Revoke duty, long epoch) {
        Question question = new Question("revoke", voter, duty.node() + "/" + duty.incarnation());
        EvidenceCollector asking = collector;
        if (!mayAsk(question)) {
            return;
        }
        Instant sentAt = time.instant();
        CompletionStage<Duration> answer = voters.revoke(voter, duty.node(), duty.incarnation(), epoch, VOTER_TIMEOUT);
        when(question, () -> VOTER_PAUSE, answer.thenApply(left -> new Timed<>(left, time.instant())), timed -> {
            asking.revoked(voter, duty.node(), duty.incarnation(), sentAt, timed.at, timed.value);
            log.detail(() -> "fencing " + duty.node() + ": " + voter + " has revoked incarnation " + duty.incarnation()
                    + "; the last lease that it granted ends in " + timed.value.toMillis() + " ms");
        });
    }

    private void announce(NodeId voter, FencingDuty.Announce duty, long epoch) {
        VoterSet announced = duty.voters();
        Question question = new Question("announce", voter, announced.version() + "/" + announced.known());
        EvidenceCollector asking = collector;
        if (!mayAsk(question)) {
            return;
        }
        CompletionStage<VoterCalls.Announced> answer =
                voters.announce(voter, announced, duty.revoked(), epoch, VOTER_TIMEOUT);
        when(question, () -> VOTER_PAUSE, answer, found -> {
            asking.announced(voter, announced, found.version());
            if (!found.refusal().isEmpty()) {
                log.detail(() -> "voters, version " + announced.version() + ": " + found.refusal());
            }
        });
    }

    /** An answer from before fencing began proves nothing, so the query is then repeated without a pause. */
    private void askPower(NodeId node, boolean isBeingFenced) {
        readPower(new Question("power", node, isBeingFenced), node, () -> power.read(node));
    }

    private void switchOff(NodeId node, Grounds grounds) {
        Question question = new Question("off", node, "");
        if (notBefore.getOrDefault(question, Instant.MIN).isAfter(time.instant())) {
            return;
        }
        collector.offSent(node, time.instant());
        readPower(question, node, () -> new Irreversible(log).switchOff(power, node, grounds));
    }

    private void switchOn(NodeId node) {
        Question question = new Question("on", node, "");
        if (!mayAsk(question)) {
            return;
        }
        log.tell(Reason.of(
                Severity.INFO,
                EventKind.NODE,
                node,
                "its fencing device is told to power it on again, because the cluster powered it off"));
        Instant sentAt = time.instant();
        Optional<Integration> device = power.settingOf(node);
        when(question, () -> POWER_ON_PAUSE, power.switchOn(node), reading -> {
            collector.power(node, sentAt, stateOf(node, device, reading));
            log.detail(() -> "powering on " + node + ": " + reading.state() + " (" + reading.words() + ")");
        });
    }

    private void readPower(Question question, NodeId node, Supplier<CompletionStage<Power.Reading>> ask) {
        EvidenceCollector asking = collector;
        if (!mayAsk(question)) {
            return;
        }
        Instant sentAt = time.instant();
        asking.powerAsked(node, sentAt);
        Optional<Integration> device = power.settingOf(node);
        when(question, () -> asking.isOrderedOff(node) ? ORDERED_PAUSE : POWER_PAUSE, ask.get(), reading -> {
            asking.power(node, sentAt, stateOf(node, device, reading));
            log.detail(() -> "fencing " + node + ": " + reading.state() + " (" + reading.words() + ")");
        });
    }

    /** A value and its arrival time. */
    private record Timed<T>(T value, Instant at) {}

    private boolean mayAsk(Question question) {
        if (notBefore.getOrDefault(question, Instant.MIN).isAfter(time.instant())) {
            return false;
        }
        notBefore.put(question, Instant.MAX);
        return true;
    }

    private <T> void when(Question question, Supplier<Duration> pauses, CompletionStage<T> answer, Consumer<T> then) {
        EvidenceCollector asking = collector;
        loop.when(answer, (value, failure) -> {
            if (asking != collector) {
                return;
            }
            Duration pause = pauses.get();
            notBefore.put(question, time.instant().plus(pause));
            if (failure == null) {
                then.accept(value);
            } else {
                log.detail(() -> question + ": " + failure);
            }
            loop.after(failure == null ? Duration.ZERO : pause, onAnswer);
        });
    }
}
