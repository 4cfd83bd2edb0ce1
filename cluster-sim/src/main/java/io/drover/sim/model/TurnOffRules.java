package io.drover.sim.model;

import io.drover.sim.model.ClusterVariables.Guest;
import io.drover.sim.model.ClusterVariables.TurnOff;
import java.util.List;

/**
 * Rules for a process that turns a guest off for the lease, and may hang between any two steps. Meanwhile the guest may
 * pause, and the lease may return. The other process meets the deadline.
 */
final class TurnOffRules extends Rules {
    TurnOffRules(ClusterVariables cluster, List<Command> commands) {
        super(cluster, commands);
    }

    void add() {
        for (int n = 0; n < leased; n++) {
            for (int v = 0; v < vms; v++) {
                add(n, v);
            }
        }
    }

    private void add(int n, int v) {
        command(
                "node " + n + " decides to turn vm " + v + " off",
                s -> c.turnOff.is(s, n, v, TurnOff.NONE) && hasEnded(s, n) && runs(s, n, v),
                s -> c.turnOff.set(s, n, v, TurnOff.DECIDED));
        command(
                "node " + n + " reads vm " + v + " and its lease again",
                s -> c.turnOff.is(s, n, v, TurnOff.DECIDED),
                s -> check(s, n, v));
        command(
                "the turn-off of vm " + v + " takes effect on node " + n,
                s -> c.turnOff.is(s, n, v, TurnOff.SENT),
                s -> takeEffect(s, n, v));
        command(
                "node " + n + " sees vm " + v + " run, and removes the note of its turn-off",
                s -> c.noted.is(s, n, v)
                        && runs(s, n, v)
                        && (!c.turnOff.is(s, n, v, TurnOff.SENT) || c.is(Mutant.NOTE_REMOVED_EARLY)),
                s -> c.noted.set(s, n, v, false));
    }

    private boolean hasEnded(State s, int n) {
        return c.lease.get(s, n) <= 0;
    }

    private boolean runs(State s, int n, int v) {
        return c.guest.is(s, n, v, Guest.RUNNING);
    }

    private void check(State s, int n, int v) {
        boolean isSent = (hasEnded(s, n) || c.is(Mutant.TURN_OFF_UNDER_LEASE))
                && (runs(s, n, v) || c.is(Mutant.TURN_OFF_UNREAD));
        c.turnOff.set(s, n, v, isSent ? TurnOff.SENT : TurnOff.NONE);
        if (isSent) {
            c.noted.set(s, n, v, !c.is(Mutant.TURN_OFF_UNNOTED));
            c.needless.set(s, n, v, !hasEnded(s, n) || c.guest.is(s, n, v, Guest.PAUSED));
        }
    }

    /** The guest may have been restarted since the request, and looks shut down. */
    private void takeEffect(State s, int n, int v) {
        c.turnOff.set(s, n, v, TurnOff.NONE);
        if (!c.guest.is(s, n, v, Guest.NONE)) {
            c.staysOff.set(s, n, v, !c.noted.is(s, n, v));
            remove(s, n, v);
        }
    }
}
