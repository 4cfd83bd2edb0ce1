package io.drover.node.seat;

import io.drover.engine.coordinator.failover.EvidenceCollector;
import io.drover.engine.coordinator.failover.FencingDuties;
import io.drover.engine.coordinator.failover.FencingDuty;
import io.drover.engine.coordinator.round.Proposal;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.model.NodeId;
import io.drover.model.Reason;
import io.drover.model.Severity;
import io.drover.model.Topic;
import io.drover.model.VoterSet;
import io.drover.node.lease.VoterAccess;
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
 * Asks voters and fencing devices what the coordinator has to know of nodes that may be dead, and tells it the answers.
 * One question of a kind is under way at a time. On the node's loop.
 */
public final class FencingRunner {
    /** A voter that does not answer is asked again after this. */
    private static final Duration VOTER_PATIENCE = Duration.ofSeconds(1);

    /** A question is repeated after this at the earliest. */
    private static final Duration VOTER_PAUSE = Duration.ofMillis(200);

    /** Controllers are slow, and log in anew for each question. */
    private static final Duration POWER_PAUSE = Duration.ofMillis(500);

    /** While an order is under way each moment counts: programs that give it may look for its effect once a second only. */
    private static final Duration ORDERED_PAUSE = Duration.ofMillis(100);

    private final NodeId self;
    private final Loop loop;
    private final VoterAccess voters;
    private final Power power;
    private final Log log;
    private final Map<Object, Instant> notBefore = new HashMap<>();

    private Runnable onAnswer = () -> {};
    private EvidenceCollector takeovers;
    private InstantSource time;

    /** A desk that has not been asked for anything yet. */
    public FencingRunner(NodeId self, Loop loop, VoterAccess voters, Power power, Log log) {
        this.self = self;
        this.loop = loop;
        this.voters = voters;
        this.power = power;
        this.log = log;
        this.takeovers = new EvidenceCollector(self, power.nodes());
        this.time = loop;
    }

    /** Who is told when something new has been found out. */
    void onAnswer(Runnable listener) {
        onAnswer = listener;
    }

    /**
     * A new leadership: nothing that was found out in an earlier one counts.
     *
     * @param next the time by which it decides
     */
    void begin(InstantSource next) {
        time = next;
        takeovers = new EvidenceCollector(self, power.nodes());
        notBefore.clear();
    }

    /** The view with all that has been found out. */
    ClusterView seen(ClusterView view) {
        return takeovers.seen(view);
    }

    /**
     * The set of voters by which nodes count, where the records have an older one or none: they were lost, and whoever went by
     * them could take a lease that is held for one that is not.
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
                                Topic.QUORUM,
                                "voters",
                                "are put on record again, version " + known.version()
                                        + ": the records had an older set"))));
    }

    /** Asks what has to be asked now. */
    void perform(ClusterView view) {
        for (FencingDuty duty : FencingDuties.of(view)) {
            if (duty instanceof FencingDuty.Revoke revoke) {
                revoke.voters().forEach(voter -> revoke(voter, revoke, view.epoch()));
            } else if (duty instanceof FencingDuty.Announce announce) {
                announce.nodes().forEach(voter -> announce(voter, announce, view.epoch()));
            } else if (duty instanceof FencingDuty.AskPower ask) {
                askPower(ask.node(), view.takeovers().containsKey(ask.node()));
            } else if (duty instanceof FencingDuty.SwitchOff off) {
                switchOff(off.node());
            } else {
                throw new AssertionError("unhandled duty: " + duty);
            }
        }
    }

    /** What a question is about: the same question waits for the answer to an earlier one. */
    private record Question(String kind, NodeId whom, Object about) {}

    private void revoke(NodeId voter, FencingDuty.Revoke duty, long epoch) {
        Question question = new Question("revoke", voter, duty.node() + "/" + duty.incarnation());
        EvidenceCollector asking = takeovers;
        if (!mayAsk(question)) {
            return;
        }
        Instant sentAt = time.instant();
        CompletionStage<Duration> answer = voters.revoke(voter, duty.node(), duty.incarnation(), epoch, VOTER_PATIENCE);
        when(question, () -> VOTER_PAUSE, answer.thenApply(left -> new Timed<>(left, time.instant())), timed -> {
            asking.revoked(voter, duty.node(), duty.incarnation(), sentAt, timed.at, timed.value);
            log.detail(() -> "fencing " + duty.node() + ": " + voter + " has revoked incarnation " + duty.incarnation()
                    + "; its last promise ends in " + timed.value.toMillis() + " ms");
        });
    }

    private void announce(NodeId voter, FencingDuty.Announce duty, long epoch) {
        VoterSet announced = duty.voters();
        Question question = new Question("announce", voter, announced.version() + "/" + announced.known());
        EvidenceCollector asking = takeovers;
        if (!mayAsk(question)) {
            return;
        }
        CompletionStage<VoterCalls.Announced> answer =
                voters.announce(voter, announced, duty.revoked(), epoch, VOTER_PATIENCE);
        when(question, () -> VOTER_PAUSE, answer, found -> {
            asking.announced(voter, announced, found.version());
            if (!found.refusal().isEmpty()) {
                log.detail(() -> "voters, version " + announced.version() + ": " + found.refusal());
            }
        });
    }

    /** What was answered before the node was being fenced proves nothing: it is asked again without a pause. */
    private void askPower(NodeId node, boolean isBeingFenced) {
        readPower(new Question("power", node, isBeingFenced), node, () -> power.read(node));
    }

    private void switchOff(NodeId node) {
        Question question = new Question("off", node, "");
        if (notBefore.getOrDefault(question, Instant.MIN).isAfter(time.instant())) {
            return;
        }
        takeovers.offSent(node, time.instant());
        log.tell(Reason.of(Severity.WARNING, Topic.NODE, node, "its fencing device is told to switch it off"));
        readPower(question, node, () -> power.switchOff(node));
    }

    private void readPower(Question question, NodeId node, Supplier<CompletionStage<Power.Reading>> ask) {
        EvidenceCollector asking = takeovers;
        if (!mayAsk(question)) {
            return;
        }
        Instant sentAt = time.instant();
        when(question, () -> asking.isOrderedOff(node) ? ORDERED_PAUSE : POWER_PAUSE, ask.get(), reading -> {
            asking.power(node, sentAt, time.instant(), reading.state());
            log.detail(() -> "fencing " + node + ": " + reading.state() + " (" + reading.words() + ")");
        });
    }

    /** Something and when it came. */
    private record Timed<T>(T value, Instant at) {}

    private boolean mayAsk(Question question) {
        if (notBefore.getOrDefault(question, Instant.MIN).isAfter(time.instant())) {
            return false;
        }
        notBefore.put(question, Instant.MAX);
        return true;
    }

    private <T> void when(Question question, Supplier<Duration> pauses, CompletionStage<T> answer, Consumer<T> then) {
        EvidenceCollector asking = takeovers;
        loop.when(answer, (value, failure) -> {
            if (asking != takeovers) {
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
