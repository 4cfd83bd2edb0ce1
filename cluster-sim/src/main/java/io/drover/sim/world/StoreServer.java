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
    /** Its agent leaves it off, because the ensemble does not need it. */
    boolean isSpare;

    boolean hasEverRun = true;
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

    boolean isAlive() {
        return isRunning && !isSpare && host.isUp();
    }

    record Unanswered(long zxid, Proposal proposal, Result result) {}
}
