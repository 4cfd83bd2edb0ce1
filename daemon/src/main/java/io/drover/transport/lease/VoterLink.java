package io.drover.transport.lease;

import io.drover.model.TimeOrder;
import io.drover.platform.polling.MonotonicClock;
import io.drover.proto.v1.LeaseServiceGrpc;
import io.drover.proto.v1.LeaseServiceGrpc.LeaseServiceStub;
import io.grpc.ConnectivityState;
import io.grpc.Deadline;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The connections to one voter. Thread-safe.
 *
 * <p>When an answer is overdue, either the voter is busy or the connection is stuck in retransmission backoff after an
 * outage. A busy voter needs time and a stuck connection needs replacing, and the two cannot be told apart. So the
 * main connection is kept, and calls are also sent over a spare one that is replaced after each timeout. A voter that
 * has been answering slowly gets more time before that, because handshakes from all nodes would keep it busy. All calls
 * to a voter are idempotent.
 */
final class VoterLink {
    private final Connection main;
    private final Connection spare;

    /** When the oldest call since the main connection last answered becomes overdue. */
    private final AtomicReference<@Nullable Deadline> overdueAt = new AtomicReference<>();

    /** How long the latest answer on the main connection took. */
    private volatile Duration roundTrip = Duration.ZERO;

    VoterLink(Supplier<ManagedChannel> main, Supplier<ManagedChannel> spare) {
        this.main = new Connection(main, true);
        this.spare = new Connection(spare, false);
    }

    /** Starts a unary call on a stub. */
    interface Method<R> extends BiConsumer<LeaseServiceStub, StreamObserver<R>> {}

    /**
     * Returns the first answer from either connection, and fails once neither can answer.
     *
     * @param expected how soon a healthy voter answers
     * @param limit how long an answer is still of use
     */
    <R> CompletableFuture<R> call(Duration expected, Duration limit, Method<R> method) {
        long sentAt = MonotonicClock.SYSTEM.nanos();
        Duration usual = TimeOrder.shorter(limit, TimeOrder.longer(expected, roundTrip.multipliedBy(2)));
        Deadline due = overdueAt.compareAndExchange(null, Deadline.after(usual.toNanos(), TimeUnit.NANOSECONDS));
        CompletableFuture<R> patient = main.call(limit, method).thenApply(answer -> {
            roundTrip = MonotonicClock.SYSTEM.since(sentAt);
            overdueAt.set(null);
            return answer;
        });
        if (due == null || !due.isExpired()) {
            return patient;
        }
        CompletableFuture<R> quick = spare.call(usual, method);
        return patient.exceptionallyCompose(failure -> quick)
                .applyToEither(quick.exceptionallyCompose(failure -> patient), answer -> answer);
    }

    private static final class Connection {
        private final Supplier<ManagedChannel> channel;

        /** Whether it may take its time to connect. A busy voter would never finish a handshake that is begun anew. */
        private final boolean isPatient;

        /** Counts replacements, so that a timeout on an earlier connection does not drop its successor. */
        private final AtomicLong generation = new AtomicLong();

        Connection(Supplier<ManagedChannel> channel, boolean isPatient) {
            this.isPatient = isPatient;
            this.channel = channel;
        }

        <R> CompletableFuture<R> call(Duration limit, Method<R> method) {
            ManagedChannel open;
            try {
                open = channel.get();
            } catch (IllegalStateException | IllegalArgumentException e) {
                return CompletableFuture.failedFuture(e);
            }
            long used = generation.get();
            CompletableFuture<R> answer = new CompletableFuture<>();
            method.accept(
                    LeaseServiceGrpc.newStub(open)
                            .withDeadlineAfter(limit.toNanos(), TimeUnit.NANOSECONDS)
                            .withExecutor(Runnable::run),
                    new Single<>(answer));
            return answer.whenComplete((value, failure) -> {
                Status.Code code = failure == null
                        ? Status.Code.OK
                        : Status.fromThrowable(failure).getCode();
                if (code == Status.Code.DEADLINE_EXCEEDED
                        && !(isPatient && open.getState(false) == ConnectivityState.CONNECTING)
                        && generation.compareAndSet(used, used + 1)) {
                    open.enterIdle();
                } else if (code == Status.Code.UNAVAILABLE) {
                    open.resetConnectBackoff();
                }
            });
        }
    }

    private record Single<R>(CompletableFuture<R> answer) implements StreamObserver<R> {
        @Override
        public void onNext(R value) {
            answer.complete(value);
        }

        @Override
        public void onError(Throwable failure) {
            answer.completeExceptionally(failure);
        }

        @Override
        public void onCompleted() {
            if (!answer.isDone()) {
                answer.completeExceptionally(new IllegalStateException("no answer"));
            }
        }
    }
}
