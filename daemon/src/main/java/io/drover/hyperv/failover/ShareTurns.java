package io.drover.hyperv.failover;

import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Lets VMs prepare their files in the order of their arrival. On a busy file server, VMs that did so concurrently would
 * all finish as late as the last one. This is not mutual exclusion: an operation that hangs delays the others only briefly.
 * Thread-safe.
 */
final class ShareTurns {
    private final Semaphore turn = new Semaphore(1, true);
    private final Duration maxWait;

    /** @param maxWait after this time, an operation runs without its turn */
    ShareTurns(Duration maxWait) {
        this.maxWait = maxWait;
    }

    <T> T run(Supplier<T> operation) {
        boolean hasTurn = awaitTurn();
        try {
            return operation.get();
        } finally {
            if (hasTurn) {
                turn.release();
            }
        }
    }

    private boolean awaitTurn() {
        try {
            return turn.tryAcquire(maxWait.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
