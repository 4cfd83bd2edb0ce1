package io.drover.model.update;

import io.drover.model.NodeId;
import io.drover.model.text.Summaries;
import java.time.Duration;
import java.time.Instant;

/**
 * One of a terminal's two commands for one host. The coordinator offers it, and the terminal takes it before it starts it.
 *
 * @param code its exit code once it has exited; -1 if it has none
 * @param text how it has exited, worded to follow "the command"
 */
public record TerminalCommand(
        NodeId node, RollingUpdateTask task, Instant offeredAt, State state, int code, String text) {
    /** A terminal that has hung must not start a command for which the cluster can no longer spare the host. */
    private static final Duration TAKEN_WITHIN = Duration.ofSeconds(10);

    /** Longer, so that a command that was taken at the last moment is on record by then. */
    private static final Duration LAPSES_AFTER = Duration.ofSeconds(15);

    private static final int TEXT_MAX = 120;

    /** In their order. */
    public enum State {
        OFFERED,
        RUNNING,
        EXITED
    }

    public TerminalCommand {
        text = Summaries.cut(text, TEXT_MAX);
    }

    public static TerminalCommand offered(NodeId node, RollingUpdateTask task, Instant at) {
        return new TerminalCommand(node, task, at, State.OFFERED, 0, "");
    }

    TerminalCommand taken() {
        return new TerminalCommand(node, task, offeredAt, State.RUNNING, 0, "");
    }

    public TerminalCommand exited(int exitCode, String how) {
        return new TerminalCommand(node, task, offeredAt, State.EXITED, exitCode, how);
    }

    /** Returns whether it was offered, and will never start. */
    public boolean hasLapsed(Instant now) {
        return state == State.OFFERED && !isWithin(LAPSES_AFTER, now);
    }

    /** Returns the command after the terminal's word about one, which may be another or come too late. */
    TerminalCommand after(TerminalCommand said, Instant now) {
        boolean isNext = switch (state) {
            case OFFERED -> said.state == State.RUNNING && isWithin(TAKEN_WITHIN, now);
            case RUNNING -> said.state == State.EXITED;
            case EXITED -> false;
        };
        return isNext && said.node.equals(node) && said.task == task && said.offeredAt.equals(offeredAt) ? said : this;
    }

    /** The next coordinator's clock may be behind. */
    private boolean isWithin(Duration time, Instant now) {
        return Duration.between(offeredAt, now).abs().compareTo(time) < 0;
    }
}
