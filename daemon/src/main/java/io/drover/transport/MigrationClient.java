package io.drover.transport;

import io.drover.engine.migration.Attempt;
import io.drover.engine.migration.MigrationAction;
import io.drover.engine.migration.MigrationEvent;
import io.drover.engine.migration.MigrationOffer;
import io.drover.node.port.MoveStreams;
import io.drover.proto.v1.MigrateRequest;
import io.drover.proto.v1.MigrateResponse;
import io.drover.proto.v1.MigrationServiceGrpc;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientResponseObserver;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Opens streams to migration targets over the shared channels. */
public final class MigrationClient implements MoveStreams {
    /** Largest message from a target, in bytes. */
    private static final int RESPONSE_BYTES_MAX = 64 << 10;

    private final Channels channels;

    public MigrationClient(Channels channels) {
        this.channels = channels;
    }

    @Override
    public Stream open(
            String address,
            MigrationOffer offer,
            Attempt attempt,
            Duration longest,
            Consumer<MigrationEvent.ForSource> heard) {
        SourceStream stream = new SourceStream(attempt, heard);
        try {
            ManagedChannel channel = channels.to(address);
            // The target may have just come back, so earlier failures are irrelevant.
            channel.resetConnectBackoff();
            MigrationServiceGrpc.newStub(channel)
                    .withDeadlineAfter(longest.toMillis(), TimeUnit.MILLISECONDS)
                    .withMaxInboundMessageSize(RESPONSE_BYTES_MAX)
                    // Messages are only forwarded. A thread handoff would lengthen the blackout.
                    .withExecutor(Runnable::run)
                    .migrate(stream);
        } catch (IllegalStateException | IllegalArgumentException e) {
            stream.over("cannot reach " + address + ": " + textOf(e));
        }
        stream.send(MigrationCodec.offer(OfferCodec.toWire(offer)));
        return stream;
    }

    static String textOf(Throwable failure) {
        return Optional.ofNullable(failure.getMessage())
                .orElseGet(() -> failure.getClass().getSimpleName());
    }

    /** One stream. Its sending methods are called by one thread at a time. */
    private static final class SourceStream implements Stream, ClientResponseObserver<MigrateRequest, MigrateResponse> {
        private final Attempt attempt;
        private final Consumer<MigrationEvent.ForSource> heard;
        private final AtomicBoolean isOver = new AtomicBoolean();
        private @Nullable ClientCallStreamObserver<MigrateRequest> requests;

        SourceStream(Attempt attempt, Consumer<MigrationEvent.ForSource> heard) {
            this.attempt = attempt;
            this.heard = heard;
        }

        @Override
        public void send(MigrationAction.Message message) {
            send(MigrationCodec.request((MigrationAction.ToTarget) message, attempt));
        }

        private void send(MigrateRequest request) {
            call().filter(open -> !isOver.get()).ifPresent(open -> {
                try {
                    open.onNext(request);
                } catch (IllegalStateException e) {
                    over(textOf(e));
                }
            });
        }

        @Override
        public void end() {
            call().filter(open -> isOver.compareAndSet(false, true)).ifPresent(ClientCallStreamObserver::onCompleted);
        }

        @Override
        public void cut(String why) {
            call().filter(open -> isOver.compareAndSet(false, true)).ifPresent(open -> open.cancel(why, null));
        }

        private Optional<ClientCallStreamObserver<MigrateRequest>> call() {
            return Optional.ofNullable(requests);
        }

        @Override
        public void beforeStart(ClientCallStreamObserver<MigrateRequest> requests) {
            this.requests = requests;
        }

        @Override
        public void onNext(MigrateResponse response) {
            try {
                heard.accept(MigrationCodec.event(response));
            } catch (IllegalArgumentException e) {
                over(textOf(e));
                call().ifPresent(open -> open.cancel(textOf(e), e));
            }
        }

        @Override
        public void onError(Throwable failure) {
            Status status = Status.fromThrowable(failure);
            String text = Optional.ofNullable(status.getDescription()).orElse("");
            over(status.getCode() + (text.isEmpty() ? "" : ": " + text));
        }

        @Override
        public void onCompleted() {
            over("closed by the target");
        }

        private void over(String why) {
            if (isOver.compareAndSet(false, true)) {
                heard.accept(new MigrationEvent.StreamBroken(why));
            }
        }
    }
}
