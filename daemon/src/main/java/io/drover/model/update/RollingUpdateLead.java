package io.drover.model.update;

import io.drover.model.TimeOrder;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * What is known of the leader of a rolling update.
 *
 * @param order present if the agents run the commands, or have run them last
 * @param heardAt when the terminal that runs the commands has last given a sign of life; those up to release 0.3.0 give none
 * @param note what the run waits for, or why it has stopped; may be empty
 * @param turn present from the current host's drain until its turn ends, unless a version up to 0.4.0 began the drain
 * @param terminal present while a terminal runs the commands, from its first sign of life
 */
@RecordBuilder
public record RollingUpdateLead(
        Optional<RollingUpdateOrder> order,
        Optional<Instant> heardAt,
        String note,
        Optional<HostTurn> turn,
        Optional<TerminalRun> terminal)
        implements RollingUpdateLeadBuilder.With {
    public static final RollingUpdateLead NONE =
            new RollingUpdateLead(Optional.empty(), Optional.empty(), "", Optional.empty(), Optional.empty());

    /** How often a process gives a sign of life. */
    public static final Duration SIGN_EVERY = Duration.ofSeconds(10);

    private static final Duration SILENCE = SIGN_EVERY.multipliedBy(4);

    /** Whether the process has fallen silent, although a coordinator has listened since that time. */
    public boolean isSilent(Instant listeningSince, Instant now) {
        return heardAt.filter(heard ->
                        TimeOrder.later(heard, listeningSince).plus(SILENCE).isBefore(now))
                .isPresent();
    }
}
