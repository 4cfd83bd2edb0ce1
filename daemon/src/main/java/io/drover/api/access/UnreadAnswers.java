package io.drover.api.access;

import com.google.protobuf.MessageLite;
import io.drover.tls.AccessRole;
import io.grpc.Context;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import java.util.Optional;
import java.util.concurrent.Semaphore;

/**
 * Limits the memory of large answers to queries that their callers have yet to read. gRPC buffers them without a limit,
 * and in the memory that lease renewals need too. Thread-safe.
 */
public final class UnreadAnswers implements ServerInterceptor {
    private static final int BYTES_MAX = 96 << 20;

    /** Smaller answers are limited well enough by the number of open calls. */
    private static final int LARGE_BYTES = 64 << 10;

    private final Semaphore room;

    public UnreadAnswers() {
        this(BYTES_MAX);
    }

    UnreadAnswers(int bytesMax) {
        this.room = new Semaphore(bytesMax);
    }

    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        boolean isQuery = call.getMethodDescriptor().getType().serverSendsOneMessage()
                && MethodRoles.of(call.getMethodDescriptor()).equals(Optional.of(AccessRole.VIEWER));
        return next.startCall(isQuery ? new Counted<>(call) : call, headers);
    }

    private final class Counted<Q, R> extends SimpleForwardingServerCall<Q, R> {
        /** Ends when the answer has been written to the connection, or the caller has gone. */
        private final Context context = Context.current();

        private boolean isRefused;

        Counted(ServerCall<Q, R> call) {
            super(call);
        }

        @Override
        public void sendMessage(R answer) {
            int bytes = ((MessageLite) answer).getSerializedSize();
            if (bytes < LARGE_BYTES) {
                super.sendMessage(answer);
            } else if (room.tryAcquire(bytes)) {
                context.addListener(ended -> room.release(bytes), Runnable::run);
                super.sendMessage(answer);
            } else {
                isRefused = true;
            }
        }

        @Override
        public void close(Status status, Metadata trailers) {
            super.close(
                    isRefused
                            ? Status.RESOURCE_EXHAUSTED.withDescription(
                                    "too many responses are waiting for slow clients; try again")
                            : status,
                    trailers);
        }
    }
}
