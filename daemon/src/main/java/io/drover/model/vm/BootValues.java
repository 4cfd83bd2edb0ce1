package io.drover.model.vm;

import java.time.Duration;
import java.util.Optional;

/**
 * Values of the settings by which Hyper-V starts a VM by itself. Each may be absent.
 *
 * @param startAction Hyper-V's number for the automatic start action; 0 if absent
 * @param recoveryAction Hyper-V's number for the automatic recovery action; 0 if absent
 * @param delay the automatic start delay, in whole seconds
 */
public record BootValues(int startAction, int recoveryAction, Optional<Duration> delay) {
    /** The number of both actions that starts nothing. */
    public static final int NOTHING = 2;

    public static final BootValues NONE = new BootValues(0, 0, Optional.empty());

    public BootValues {
        delay = delay.map(exact -> Duration.ofSeconds(exact.toSeconds()));
    }
}
