package io.drover.client;

import io.drover.model.TimeOrder;
import io.drover.platform.polling.Deadline;
import io.drover.platform.polling.MonotonicClock;
import io.drover.proto.v1.GetStatusResponse;
import io.drover.shell.CommandException;
import io.drover.shell.ExitCode;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/** Polls a starting or stopping cluster until it reaches the expected state. */
public final class ClusterPoller {
    private static final Duration INTERVAL = Duration.ofMillis(200);

    /** The status of a large cluster takes its coordinator long to build, so the pause is this many times as long. */
    private static final int PAUSE_PER_ANSWER = 5;

    private static final Duration INTERVAL_MAX = Duration.ofSeconds(5);

    private final String subject;
    private final Supplier<GetStatusResponse> status;
    private final Duration limit;
    private final Runnable check;

    /**
     * Creates a poller.
     *
     * @param subject what is waited for, for the message
     * @param limit the timeout for each wait
     * @param check runs before each poll; throws if waiting is pointless
     */
    public ClusterPoller(String subject, Supplier<GetStatusResponse> status, Duration limit, Runnable check) {
        this.subject = subject;
        this.status = status;
        this.limit = limit;
        this.check = check;
    }

    /**
     * Waits until nothing is missing, and returns that status.
     *
     * @param missing describes what is still missing; empty when done
     * @throws CommandException on timeout
     */
    public GetStatusResponse until(Function<GetStatusResponse, Optional<String>> missing) {
        Deadline end = MonotonicClock.SYSTEM.in(limit);
        while (true) {
            check.run();
            Optional<String> left;
            Duration interval = INTERVAL;
            try {
                long askedAt = MonotonicClock.SYSTEM.nanos();
                GetStatusResponse now = status.get();
                interval = TimeOrder.shorter(
                        INTERVAL_MAX,
                        TimeOrder.longer(
                                INTERVAL, MonotonicClock.SYSTEM.since(askedAt).multipliedBy(PAUSE_PER_ANSWER)));
                left = missing.apply(now);
                if (left.isEmpty()) {
                    return now;
                }
            } catch (CommandException e) {
                left = Optional.of(e.getMessage() + (e.why().isEmpty() ? "" : "\n" + e.why()));
            }
            if (end.isOver()) {
                throw CommandException.of(
                        ExitCode.FAILED,
                        subject + " was not ready within " + limit.toSeconds() + " s",
                        left.get(),
                        "read the agents' logs",
                        "allow more time with --start-timeout");
            }
            pause(interval);
        }
    }

    /** Lets the time between two polls pass. An interrupt ends it with a {@link CommandException}. */
    public static void pause() {
        pause(INTERVAL);
    }

    /** Like {@link #pause()}, for another interval. */
    public static void pause(Duration interval) {
        if (!MonotonicClock.SYSTEM.sleep(interval)) {
            throw CommandException.of(ExitCode.FAILED, "the command was interrupted", "");
        }
    }
}
