package io.drover.model.node;

/** How a voter answered a request to renew a lease. */
public enum RenewalOutcome {
    /** The voter gave its promise. */
    GRANTED,
    /** The voter gives this incarnation no more promises. */
    REVOKED,
    /** The voter knows a different voter set, or does not vote. */
    REFUSED,
    /** The voter timed out, or its address is unknown. */
    SILENT
}
