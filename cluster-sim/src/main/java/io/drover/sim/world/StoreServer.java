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
    long applied;
    long contactAt;
    long busyUntil;
    int hangUps;
    /** Something was stored while it was cut off: its clients have not been told of that. */
    boolean hasMissed;

    final Deque<Unanswered> unanswered = new ArrayDeque<>();

    StoreServer(Machine host) {
        this.host = host;
    }

    /** It has got so far: who waited for that is answered. */
    void reach(long zxid) {
        applied = Math.max(applied, zxid);
        while (!unanswered.isEmpty() && unanswered.getFirst().zxid <= applied) {
            Unanswered next = unanswered.removeFirst();
            next.proposal.answer().accept(next.result);
        }
    }

    boolean isAlive() {
        return isRunning && host.isUp();
    }

    record Unanswered(long zxid, Proposal proposal, Result result) {}
}
