package io.drover.runtime;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Halts the process if a stop takes too long. An agent whose stop hangs keeps renewing its lease, until the Windows
 * service ends it together with the watchdog process, and nothing pauses the guests. A halt leaves the watchdog process running.
 *
 * <p>The disk or the log may be what hangs, so this writes nothing, and is created before it is needed. Thread-safe.
 */
final class StopDeadline {
    /** The stop timeout of the services. */
    static final Duration LIMIT = Duration.ofSeconds(90);

    private final Duration limit;

    StopDeadline(Duration limit) {
        this.limit = limit;
    }

    /** Runs a stop on the calling thread. */
    void enforce(Runnable stop) {
        CountDownLatch ended = new CountDownLatch(1);
        Thread.ofPlatform().name("drover-stop-deadline").daemon().start(() -> haltUnless(ended));
        try {
            stop.run();
        } finally {
            ended.countDown();
        }
    }

    private void haltUnless(CountDownLatch ended) {
        try {
            if (!ended.await(limit.toMillis(), TimeUnit.MILLISECONDS)) {
                Runtime.getRuntime().halt(AgentProcess.FAILED);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
