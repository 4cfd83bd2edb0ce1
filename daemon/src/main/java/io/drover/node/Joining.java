package io.drover.node;

import io.drover.coordination.Candidate;
import io.drover.coordination.Membership;
import io.drover.coordination.NotAdmittedException;
import io.drover.coordination.RecordKey;
import io.drover.coordination.RecordKind;
import io.drover.model.event.EventKind;
import io.drover.model.event.Reason;
import io.drover.model.event.Severity;
import io.drover.model.node.LiveNode;
import io.drover.model.node.NodeRecord;
import io.drover.model.node.OlderAgents;
import io.drover.model.node.VoterSet;
import io.drover.model.problem.ErrorKind;
import io.drover.model.problem.RequestError;
import io.drover.model.settings.FeatureLevel;
import io.drover.node.port.Failures;
import io.drover.node.port.Loop;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;

/** Joins the cluster, and rejoins after the node has been fenced. Runs on the node's loop. */
final class Joining {
    private static final Duration AGAIN = Duration.ofSeconds(1);

    /** How long to wait for pending hypervisor calls before rejoining. */
    private static final Duration IDLE_TIMEOUT = Duration.ofSeconds(10);

    /** A dead agent's announcement expires with its session; one that outlasts this belongs to a live agent. */
    private static final Duration OTHER_ENDS_WITHIN = Duration.ofSeconds(30);

    private static final Duration POLL_EVERY = Duration.ofMillis(50);

    /** The initial delay for a node that keeps rejoining. It doubles each time. */
    private static final Duration PAUSE_LEAST = Duration.ofMillis(500);

    private static final Duration PAUSE_MOST = Duration.ofSeconds(30);

    /** A node that has not rejoined for this long rejoins without delay. */
    private static final Duration CALM = Duration.ofMinutes(1);

    private final Identity self;
    private final NodePorts ports;
    private final Loop loop;
    private final RecordReader records;
    private final BiConsumer<NodeRecord, VoterSet> joined;
    private final Runnable fenced;
    private final Runnable keptOut;
    private final ExitListener ending;
    private long incarnation;
    private boolean isStopped;
    private Optional<Candidate.Refusal> refusal = Optional.empty();
    private Instant refusedSince = Instant.MIN;
    private Instant lastAgain = Instant.MIN;
    private Duration pause = Duration.ZERO;

    /**
     * Creates an instance for a node that has not joined yet.
     *
     * @param joined receives the node's record after each join, and the voters as read after that join
     * @param fenced called when other nodes may have given up on this incarnation
     * @param keptOut called when another host has the node's name; this host stays out of the cluster until it joins
     * @param ending receives the reason if the node can never join
     */
    Joining(
            Identity self,
            NodePorts ports,
            RecordReader records,
            BiConsumer<NodeRecord, VoterSet> joined,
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

    /** Starts joining. A node's recorded role is permanent: a node given VMs must not turn out to be a witness. */
    void start() {
        records.read(RecordKey.of(self.id()), stored -> {
            Optional<NodeRecord> other = stored.filter(node -> node.witness() != self.isWitness());
            if (other.isPresent()) {
                String known = other.get().witness() ? "a witness" : "a node that runs VMs";
                ending.accept("the cluster knows " + self.id() + " as " + known
                        + ", and its configuration says otherwise: give it another name, or remove it from the cluster"
                        + " and start it again");
            } else {
                joinUnlessBesideOlderAgents(false);
            }
        });
    }

    /** Waits rather than ends: the agent's vote and its guests' lease last meanwhile, and a stopped agent's record expires. */
    private void joinUnlessBesideOlderAgents(boolean hasTold) {
        records.read(RecordKey.CONFIG, stored -> {
            boolean isUpgraded =
                    stored.filter(settings -> settings.defaultsRevision() > 0).isPresent();
            records.list(RecordKind.LIVE, live -> {
                List<LiveNode> older = OlderAgents.inTheWay(self.id(), isUpgraded, live);
                if (older.isEmpty()) {
                    join();
                } else if (!isStopped) {
                    if (!hasTold) {
                        String text = JoinProblems.line(JoinProblems.besideOlderAgents(self, older));
                        ports.log().tell(Reason.of(Severity.WARNING, EventKind.NODE, self.id(), text));
                    }
                    loop.after(AGAIN, () -> joinUnlessBesideOlderAgents(true));
                }
            });
        });
    }

    /** Ends an agent that is too old for the cluster. It would misread records that it shares with the others. */
    void requireLevel(int level) {
        if (level > FeatureLevel.NEWEST) {
            ending.refused(RequestError.of(
                    ErrorKind.REFUSED,
                    "this version of Drover is too old for the cluster",
                    "the cluster functional level is " + level + ", and this version supports up to "
                            + FeatureLevel.NEWEST,
                    "install the version that the other nodes run"));
        }
    }

    /** Gives up joining, also if the answer is on its way. A new incarnation would hand back the last one's promises. */
    void stop() {
        isStopped = true;
    }

    private void join() {
        if (isStopped) {
            return;
        }
        Membership.Listener superseded = why -> loop.execute(() -> superseded(why));
        loop.when(
                NameTakeover.join(
                        ports.coordination().records(),
                        self.candidate(incarnation, ports.hosts().ownEndpoints()),
                        candidate -> ports.coordination().membership().join(candidate, self::announcement, superseded)),
                (record, failure) -> {
                    if (isStopped) {
                        return;
                    }
                    if (failure != null && Failures.cause(failure) instanceof NotAdmittedException refused) {
                        refused(refused.refusal());
                    } else if (failure != null) {
                        ports.log().detail(() -> "node " + self.id() + ": not joined yet: " + failure);
                        loop.after(AGAIN, this::join);
                    } else {
                        incarnation = record.incarnation();
                        refusal = Optional.empty();
                        readVoters(record);
                    }
                });
    }

    /**
     * The voters may have been replaced while this node was fenced. Those that it remembers, perhaps only itself, would
     * then grant a lease that the cluster cannot revoke.
     */
    private void readVoters(NodeRecord record) {
        records.read(RecordKey.VOTERS, voters -> {
            if (!isStopped && record.incarnation() == incarnation) {
                joined.accept(record, voters.orElse(VoterSet.NONE));
            }
        });
    }

    /** Never evicts the other agent. Any guests on this host keep running while their lease is renewed. */
    private void refused(Candidate.Entry.Refused found) {
        RequestError problem = JoinProblems.of(self, found);
        if (!refusal.equals(Optional.of(found.why()))) {
            refusal = Optional.of(found.why());
            refusedSince = loop.instant();
            ports.log().tell(Reason.of(Severity.WARNING, EventKind.NODE, self.id(), JoinProblems.line(problem)));
            keptOut.run();
        }
        // With the same folder it may be this node before a reboot, since a session can last a long time.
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
     * Rejoins after the incarnation was given up. Waits briefly for pending calls, which would overlap with the next
     * incarnation's. Each join writes to the records, so a node that keeps losing incarnations backs off.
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
            joinOnceIdle(isIdle, now.plus(IDLE_TIMEOUT));
        } else {
            loop.after(pause, () -> joinOnceIdle(isIdle, loop.instant().plus(IDLE_TIMEOUT)));
        }
    }

    private void joinOnceIdle(BooleanSupplier isIdle, Instant timesOutAt) {
        if (isIdle.getAsBoolean() || !loop.instant().isBefore(timesOutAt)) {
            join();
        } else {
            loop.after(POLL_EVERY, () -> joinOnceIdle(isIdle, timesOutAt));
        }
    }

    private void superseded(String why) {
        records.read(RecordKey.of(self.id()), found -> {
            if (found.filter(node -> node.incarnation() == incarnation).isPresent()) {
                fenced.run();
            } else {
                ports.log().detail(() -> "node " + self.id() + ": " + why);
                ending.accept("another agent has joined the cluster under this node's name");
            }
        });
    }
}
