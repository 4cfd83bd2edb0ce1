package io.drover.node;

import io.drover.coordination.Candidate;
import io.drover.coordination.Membership;
import io.drover.coordination.NotAdmittedException;
import io.drover.coordination.RecordKey;
import io.drover.model.NodeRecord;
import io.drover.model.Problem;
import io.drover.model.Reason;
import io.drover.model.Severity;
import io.drover.model.Topic;
import io.drover.node.port.Failures;
import io.drover.node.port.Loop;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** Joins the cluster, and does so anew when the node has been fenced. On the node's loop. */
final class Joining {
    private static final Duration AGAIN = Duration.ofSeconds(1);

    /** Calls of the hypervisor that are under way when the node joins anew are waited for this long. */
    private static final Duration IDLE_PATIENCE = Duration.ofSeconds(10);

    /**
     * The announcement of an agent that has ended goes with its session: one that stays for longer is that of a living one.
     */
    private static final Duration OTHER_ENDS_WITHIN = Duration.ofSeconds(30);

    private static final Duration LOOK_IDLE = Duration.ofMillis(50);

    /** The first pause of a node that has to join anew again and again; each one is twice as long as that before it. */
    private static final Duration PAUSE_LEAST = Duration.ofMillis(500);

    private static final Duration PAUSE_MOST = Duration.ofSeconds(30);

    /** A node that has not joined anew for this long does so at once. */
    private static final Duration CALM = Duration.ofMinutes(1);

    private final Identity self;
    private final NodePorts ports;
    private final Loop loop;
    private final RecordReader records;
    private final Consumer<NodeRecord> joined;
    private final Runnable fenced;
    private final Runnable keptOut;
    private final ExitListener ending;
    private long incarnation;
    private Optional<Candidate.Refusal> refusal = Optional.empty();
    private Instant refusedSince = Instant.MIN;
    private Instant lastAgain = Instant.MIN;
    private Duration pause = Duration.ZERO;

    /**
     * Of a node that has not joined yet.
     *
     * @param joined told the node's record after each time
     * @param fenced told when others may have given up this incarnation
     * @param keptOut told when another host has the node's name: this one takes no part in the cluster before it has joined
     * @param ending told why the node can never join
     */
    Joining(
            Identity self,
            NodePorts ports,
            RecordReader records,
            Consumer<NodeRecord> joined,
            Runnable fenced,
            Runnable keptOut,
            ExitListener ending) {
        this.self = self;
        this.ports = ports;
        this.loop = ports.loop();
        this.records = records;
        this.joined = joined;
        this.fenced = fenced;
        this.keptOut = keptOut;
        this.ending = ending;
    }

    /** A record says for good what its node is: one that VMs are placed on must not turn out to be a witness. */
    void start() {
        records.read(RecordKey.of(self.id()), stored -> {
            Optional<NodeRecord> other = stored.filter(node -> node.witness() != self.isWitness());
            if (other.isPresent()) {
                String known = other.get().witness() ? "a witness" : "a node that runs VMs";
                ending.accept("the cluster knows " + self.id() + " as " + known
                        + ", and its configuration says otherwise: give it another name, or remove it from the cluster"
                        + " and start it again");
            } else {
                join();
            }
        });
    }

    private void join() {
        Membership.Listener superseded = why -> loop.execute(() -> superseded(why));
        loop.when(
                ports.coordination().membership().join(self.candidate(incarnation), self::announcement, superseded),
                (record, failure) -> {
                    if (failure != null && Failures.cause(failure) instanceof NotAdmittedException refused) {
                        refused(refused.refusal());
                    } else if (failure != null) {
                        ports.log().detail(() -> "node " + self.id() + ": not joined yet: " + failure);
                        loop.after(AGAIN, this::join);
                    } else {
                        incarnation = record.incarnation();
                        refusal = Optional.empty();
                        joined.accept(record);
                    }
                });
    }

    /** Nobody is pushed out. The guests of this host, if it has any, go on as long as their lease is renewed. */
    private void refused(Candidate.Entry.Refused found) {
        Problem problem = JoinProblems.of(self, found);
        if (!refusal.equals(Optional.of(found.why()))) {
            refusal = Optional.of(found.why());
            refusedSince = loop.instant();
            ports.log().tell(Reason.of(Severity.WARNING, Topic.NODE, self.id(), JoinProblems.line(problem)));
            keptOut.run();
        }
        // With the same folder it may be this very node, before its host was started anew: a session can be long.
        boolean isAlive = found.why() == Candidate.Refusal.OTHER_IS_ALIVE
                && !found.folder().equals(self.folder().id())
                && !loop.instant().isBefore(refusedSince.plus(OTHER_ENDS_WITHIN));
        if (isAlive) {
            ending.refused(problem);
        } else {
            loop.after(AGAIN, this::join);
        }
    }

    /**
     * The incarnation has been given up. A call that is still under way would overlap with what the next one does; but it is
     * not waited for long. Each time is a write to the records: a node that loses one incarnation after the other pauses.
     */
    void again(BooleanSupplier isIdle) {
        Instant now = loop.instant();
        if (lastAgain.isBefore(now.minus(CALM))) {
            pause = Duration.ZERO;
        } else if (pause.isZero()) {
            pause = PAUSE_LEAST;
        } else if (pause.compareTo(PAUSE_MOST) < 0) {
            pause = pause.multipliedBy(2);
        }
        lastAgain = now;
        if (pause.isZero()) {
            joinOnceIdle(isIdle, now.plus(IDLE_PATIENCE));
        } else {
            loop.after(pause, () -> joinOnceIdle(isIdle, loop.instant().plus(IDLE_PATIENCE)));
        }
    }

    private void joinOnceIdle(BooleanSupplier isIdle, Instant patienceEnds) {
        if (isIdle.getAsBoolean() || !loop.instant().isBefore(patienceEnds)) {
            join();
        } else {
            loop.after(LOOK_IDLE, () -> joinOnceIdle(isIdle, patienceEnds));
        }
    }

    private void superseded(String why) {
        records.read(RecordKey.of(self.id()), found -> {
            if (found.filter(node -> node.incarnation() == incarnation).isPresent()) {
                fenced.run();
            } else {
                ending.accept("this node's record was taken over: " + why);
            }
        });
    }
}
