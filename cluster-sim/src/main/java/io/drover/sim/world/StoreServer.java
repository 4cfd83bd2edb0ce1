package io.drover.sim.world;

import io.drover.sim.world.WritePipeline.Proposal;
import io.drover.sim.world.WritePipeline.Result;
import java.util.ArrayDeque;
import java.util.Deque;

/** One server of the simulated ZooKeeper. */
final class StoreServer {
    final Machine host;
    boolean isRunning = true;
    boolean isServing = true;
    /** It was stopped with the agent of its host. */
    boolean isStopped;

    /** Its agent leaves it off, because the ensemble does not need it. */
    boolean isSpare;

    boolean hasEverRun = true;

    /** Its host belongs to an ensemble of another era. */
    boolean isElsewhere;
    /** Whether the last membership that reached its host lists it. */
    boolean isListed = true;

    long applied;
    long contactAt;
    long busyUntil;
    int hangUps;
    /** The server missed writes while cut off, and its clients have not been notified. */
    boolean hasMissed;

    /** The last transaction that could not be sent to it. */
    long lastMissed;

    final Deque<Unanswered> unanswered = new ArrayDeque<>();

    StoreServer(Machine host) {
        this.host = host;
    }

    /** Advances to a transaction and answers the clients waiting for it. */
    void reach(long zxid) {
        applied = Math.max(applied, zxid);
        while (!unanswered.isEmpty() && unanswered.getFirst().zxid <= applied) {
            Unanswered next = unanswered.removeFirst();
            next.proposal.answer().accept(next.result);
        }
    }

    /** Takes over the process of the same host's server in another ensemble. */
    void succeed(StoreServer other) {
        isRunning = other.isRunning;
        isStopped = other.isStopped;
        isSpare = other.isSpare;
        hasEverRun = other.hasEverRun;
        isListed = other.isListed;
        isElsewhere = false;
        other.isElsewhere = true;
    }

    boolean isAlive() {
        return isRunning && !isSpare && !isElsewhere && host.isUp();
    }

    record Unanswered(long zxid, Proposal proposal, Result result) {}
}
