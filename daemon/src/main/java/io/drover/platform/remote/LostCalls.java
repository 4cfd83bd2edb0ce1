package io.drover.platform.remote;

import io.grpc.Status;
import java.nio.channels.ClosedChannelException;

/** Tells a gRPC call that has lost its connection from one that was answered with an error. */
public final class LostCalls {
    private LostCalls() {}

    /** Returns whether the other side was not reached, or went away. The call may have taken effect. */
    public static boolean isLost(Status status) {
        // gRPC gives no code to a write that meets a connection which has just closed.
        return status.getCode() == Status.Code.UNAVAILABLE
                || (status.getCode() == Status.Code.UNKNOWN && status.getCause() instanceof ClosedChannelException);
    }
}
