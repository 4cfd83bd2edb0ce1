package io.drover.api.access;

import io.grpc.Context;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.Status;
import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/** A call whose request is read only after a wait, and must then arrive in time. Waiting takes no thread. */
final class TimedCall<Q, R> extends SimpleForwardingServerCall<Q, R> {
    private final ScheduledExecutorService timer;
    private final Duration wait;

    TimedCall(ServerCall<Q, R> call, ScheduledExecutorService timer, Duration wait) {
        super(call);
        this.timer = timer;
        this.wait = wait;
    }

    /** Hands the call to its service. A stream of requests has no time limit. */
    Listener<Q> start(ServerCallHandler<Q, R> next, Metadata headers, Duration requestTime) {
        Listener<Q> service = next.startCall(this, headers);
        if (!getMethodDescriptor().getType().clientSendsOneMessage()) {
            return service;
        }
        // The service begins at the end of the request, so either it or the timer closes the call.
        AtomicBoolean isPending = new AtomicBoolean(true);
        after(wait.plus(requestTime), () -> {
            if (isPending.getAndSet(false)) {
                close(
                        Status.DEADLINE_EXCEEDED.withDescription(
                                "the request did not arrive within " + requestTime.toSeconds() + " s"),
                        new Metadata());
            }
        });
        return new SimpleForwardingServerCallListener<>(service) {
            @Override
            public void onHalfClose() {
                if (isPending.getAndSet(false)) {
                    super.onHalfClose();
                }
            }
        };
    }

    @Override
    public void request(int messages) {
        if (wait.isZero()) {
            super.request(messages);
        } else {
            after(wait, () -> super.request(messages));
        }
    }

    /** Runs a task later, unless the call ends first. */
    private void after(Duration delay, Runnable task) {
        Future<?> scheduled = timer.schedule(task, delay.toNanos(), TimeUnit.NANOSECONDS);
        Context.current().addListener(ended -> scheduled.cancel(false), Runnable::run);
    }
}
