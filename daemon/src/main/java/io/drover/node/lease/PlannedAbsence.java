package io.drover.node.lease;

import io.drover.engine.lease.LeaseHolder;
import io.drover.engine.lease.LongPromise;
import io.drover.node.port.Loop;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Obtains the long promise that keeps guests running while their agent is stopped. Runs on the lease's loop. */
public final class PlannedAbsence {

    /** How long the cluster waits for a cleanly stopped agent. */
    public static final Duration ABSENCE = LongPromise.LONGER_MOST;

    /** A node with this much of that time left needs no voter. */
    static final Duration ABSENCE_LEFT = ABSENCE.dividedBy(2);

    private static final Duration ASK_AGAIN = Duration.ofMillis(50);
    private Optional<CompletableFuture<Void>> goneAway = Optional.empty();

    private final Loop loop;
    private final Runnable askAll;

    PlannedAbsence(Loop loop, Runnable askAll) {
        this.loop = loop;
        this.askAll = askAll;
    }

    /** Asks the voters until a majority has promised, and then completes the future. */
    void begin(LeaseHolder holder, CompletableFuture<Void> promised) {
        holder.goesAwayFor(ABSENCE);
        goneAway = Optional.of(promised);
        askUntilPromised();
    }

    /** Handles a granted renewal that leaves this much time on the lease. */
    void renewed(Duration left) {
        if (left.compareTo(ABSENCE_LEFT) > 0) {
            goneAway.ifPresent(promised -> promised.complete(null));
        }
    }

    /** Retries, because a voter makes a long promise only after persisting it. */
    private void askUntilPromised() {
        if (goneAway.filter(promised -> !promised.isDone()).isPresent()) {
            askAll.run();
            loop.after(ASK_AGAIN, this::askUntilPromised);
        }
    }
}
