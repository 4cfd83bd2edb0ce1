package io.drover.node;

import io.drover.hypervisor.HypervisorException;
import io.drover.hypervisor.HypervisorException.Kind;
import io.drover.model.report.ReplicaOrder;
import io.drover.model.report.ReplicaResult;
import io.drover.node.port.Failures;

/** Interprets the failures of a host's calls for Hyper-V Replica. */
final class ReplicaFailures {
    private ReplicaFailures() {}

    static ReplicaResult result(ReplicaOrder order, Throwable failure) {
        boolean isRefused = is(Kind.REFUSED, failure) || is(Kind.NO_SUCH_GUEST, failure);
        return new ReplicaResult(
                order, isRefused ? ReplicaResult.Outcome.REFUSED : ReplicaResult.Outcome.FAILED, text(failure));
    }

    /** Returns whether the host has not answered, which says nothing about the replica. */
    static boolean isUnanswered(Throwable failure) {
        return is(Kind.UNREACHABLE, failure) || is(Kind.TIMEOUT, failure);
    }

    static String text(Throwable failure) {
        Throwable cause = Failures.cause(failure);
        return cause.getMessage()
                + (cause instanceof HypervisorException known && !known.remedy().isEmpty()
                        ? "; " + known.remedy()
                        : "");
    }

    private static boolean is(Kind kind, Throwable failure) {
        return Failures.cause(failure) instanceof HypervisorException known && known.kind() == kind;
    }
}
