package io.drover.shell;

import io.drover.proto.v1.OperationRecord;
import io.drover.proto.v1.OperationState;
import io.drover.proto.v1.ProblemKind;

/** Exit codes for scripts. The numbers never change. */
public enum ExitCode {
    /** Done; for {@code status}: healthy. */
    DONE(0, "success; for status: the cluster is healthy"),

    /** It failed; for {@code status}: degraded. */
    FAILED(1, "the command failed, or you declined the confirmation; for status: the cluster is degraded"),

    /** The command line or a configuration is invalid. */
    USAGE(2, "invalid command line or configuration"),

    /** Refused or blocked, with the reasons. */
    REFUSED(3, "the request was refused or is blocked; the output gives the reasons"),

    /** No quorum or no coordinator. */
    NO_COORDINATOR(4, "no quorum or no coordinator"),

    /** The deadline passed with work remaining. */
    DEADLINE(5, "the operation was unfinished at its deadline"),

    /** No agent could be reached. */
    UNREACHABLE(6, "no agent is reachable");

    private final int number;
    private final String meaning;

    ExitCode(int number, String meaning) {
        this.number = number;
        this.meaning = meaning;
    }

    public int number() {
        return number;
    }

    /** A short description. */
    public String meaning() {
        return meaning;
    }

    /** Maps a problem kind to its exit code. */
    public static ExitCode of(ProblemKind kind) {
        return switch (kind) {
            case PROBLEM_KIND_USAGE -> USAGE;
            case PROBLEM_KIND_REFUSED -> REFUSED;
            case PROBLEM_KIND_NO_COORDINATOR -> NO_COORDINATOR;
            case PROBLEM_KIND_DEADLINE -> DEADLINE;
            case PROBLEM_KIND_UNREACHABLE -> UNREACHABLE;
            case PROBLEM_KIND_FAILED, PROBLEM_KIND_UNSPECIFIED, UNRECOGNIZED -> FAILED;
        };
    }

    /** The exit code for an operation that has ended. */
    public static ExitCode of(OperationRecord operation) {
        if (operation.getState() == OperationState.OPERATION_STATE_COMPLETED) {
            return DONE;
        }
        return operation.getState() == OperationState.OPERATION_STATE_FAILED && pastDeadline(operation)
                ? DEADLINE
                : FAILED;
    }

    private static boolean pastDeadline(OperationRecord operation) {
        if (!operation.hasDeadline() || !operation.hasFinishedAt()) {
            return false;
        }
        long deadline = operation.getDeadline().getSeconds();
        long finished = operation.getFinishedAt().getSeconds();
        return finished > deadline
                || (finished == deadline
                        && operation.getFinishedAt().getNanos()
                                >= operation.getDeadline().getNanos());
    }
}
