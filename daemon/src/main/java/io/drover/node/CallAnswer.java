package io.drover.node;

import io.drover.hypervisor.HypervisorException;
import io.drover.node.port.Failures;
import org.jspecify.annotations.Nullable;

/**
 * How a Windows failover cluster has answered a call that changes it. The answer is a hint: it says how long the polls
 * wait for an effect, and gives the reason if they show none.
 *
 * @param fault empty after a success
 */
record CallAnswer(Kind kind, String fault) {
    /** What an answer suggests. */
    enum Kind {
        SUCCESS,
        /** A fault that names why the call was not carried out. */
        REFUSAL,
        /** Any other fault. Windows also answers calls that it has accepted in this way. */
        FAULT,
        /** No answer has arrived, so the call may still be on its way. */
        NONE
    }

    /** Takes the failure of a call, or null if it has succeeded. */
    static CallAnswer of(@Nullable Throwable failure) {
        if (failure == null) {
            return new CallAnswer(Kind.SUCCESS, "");
        }
        Throwable cause = Failures.cause(failure);
        Kind kind = cause instanceof HypervisorException known
                ? switch (known.kind()) {
                    case REFUSED, NO_SUCH_GUEST -> Kind.REFUSAL;
                    case TIMEOUT -> Kind.NONE;
                    default -> Kind.FAULT;
                }
                : Kind.FAULT;
        return new CallAnswer(kind, String.valueOf(cause.getMessage()));
    }
}
