package io.drover.model.problem;

/** The category of a problem, which determines a command's exit code. */
public enum ErrorKind {
    /** The request was attempted and failed. */
    FAILED,

    /** The request is invalid or names something unknown. */
    USAGE,

    /** The request is valid but not allowed now. */
    REFUSED,

    /** No quorum or no coordinator. */
    NO_COORDINATOR,

    /** The deadline passed with work remaining. */
    DEADLINE,

    /** No agent could be reached. */
    UNREACHABLE
}
