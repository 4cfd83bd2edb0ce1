package io.drover.cli.local;

import io.drover.cli.client.ClusterClient;
import io.drover.cli.shell.CommandException;
import io.drover.cli.shell.ExitCode;
import io.drover.proto.v1.GetStatusResponse;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** Polls a starting or stopping cluster until it reaches the expected state. */
final class ClusterPoller {
    private static final Duration INTERVAL = Duration.ofMillis(200);

    private final ClusterClient client;
    private final Duration limit;
    private final Runnable check;

    /**
     * Creates a poller.
     *
     * @param limit the timeout for each wait
     * @param check runs before each poll; throws if waiting is pointless
     */
    ClusterPoller(ClusterClient client, Duration limit, Runnable check) {
        this.client = client;
        this.limit = limit;
        this.check = check;
    }

    /**
     * Waits until nothing is missing.
     *
     * @param missing describes what is still missing; empty when done
     * @throws CommandException on timeout
     */
    void until(Function<GetStatusResponse, Optional<String>> missing) {
        long end = System.nanoTime() + limit.toNanos();
        while (true) {
            check.run();
            Optional<String> left = ask(missing);
            if (left.isEmpty()) {
                return;
            }
            if (System.nanoTime() >= end) {
                throw CommandException.of(
                        ExitCode.FAILED,
                        "the local cluster was not ready within " + limit.toSeconds() + " s",
                        left.get(),
                        "read the agents' logs",
                        "give it more time with --start-timeout");
            }
            pause();
        }
    }

    private Optional<String> ask(Function<GetStatusResponse, Optional<String>> missing) {
        try {
            return missing.apply(client.status());
        } catch (CommandException e) {
            return Optional.of(e.getMessage() + (e.why().isEmpty() ? "" : "\n" + e.why()));
        }
    }

    private static void pause() {
        try {
            // The latch is never released; this is an interruptible sleep.
            if (new CountDownLatch(1).await(INTERVAL.toMillis(), TimeUnit.MILLISECONDS)) {
                throw new IllegalStateException("a latch that nobody holds was released");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw CommandException.of(ExitCode.FAILED, "the command was interrupted", "");
        }
    }
}
