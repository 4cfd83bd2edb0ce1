package io.drover.model;

/** How a voter answered a request to renew a lease. */
public enum RenewalOutcome {
    /** It promises. */
    GRANTED,
    /** It promises this incarnation nothing more. */
    REVOKED,
    /** It knows of another set of voters, or does not vote. */
    REFUSED,
    /** It did not answer in time, or nobody knows where it is. */
    SILENT
}
