package io.drover.engine.agent;

import java.time.Duration;

/** How long an agent waits for its records and its hypervisor. */
public final class Timeouts {
    /** Timeout for a response. After it, the record is read or the hypervisor polled again. */
    public static final Duration RESPONSE = Duration.ofSeconds(30);

    /** Timeout for a hypervisor call, on top of any shutdown grace period. The call then counts as failed. */
    public static final Duration CALL = Duration.ofMinutes(5);

    /** How long the watchdog process leaves the saving of paused guests to an agent that is alive. */
    public static final Duration SAVING = Duration.ofSeconds(20);

    /** No hypervisor call is known to have taken effect later than this after being abandoned. */
    public static final Duration LATE_EFFECT = Duration.ofMinutes(10);

    /** How long a start takes unless the hypervisor hangs. A new agent waits so long before it trusts that a guest is off. */
    static final Duration START = Duration.ofSeconds(5);

    private Timeouts() {}
}
