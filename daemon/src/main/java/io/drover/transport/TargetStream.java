package io.drover.transport;

import io.drover.engine.migration.MigrationAction;
import io.drover.engine.migration.MigrationEvent;
import io.drover.engine.migration.MigrationOffer;
import io.drover.node.port.MoveStreams;
import io.drover.proto.v1.MigrateRequest;
import io.drover.proto.v1.MigrateResponse;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The target's end of a stream opened by a source. Thread-safe. */
final class TargetStream implements MoveStreams.Stream, StreamObserver<MigrateRequest> {
    private final ServerCallStreamObserver<MigrateResponse> responses;
    private final MoveStreams.Offers offers;
    private @Nullable Consumer<MigrationEvent.ForTarget> heard;
    private long memory;
    private boolean wantsAnswers;
    private boolean isOver;

    TargetStream(ServerCallStreamObserver<MigrateResponse> responses, MoveStreams.Offers offers) {
        this.responses = responses;
        this.offers = offers;
        responses.setOnCancelHandler(() -> broken("cancelled by the source or the network"));
    }

    @Override
    public synchronized void send(MigrationAction.Message message) {
        if (message instanceof MigrationAction.SendAlive && !wantsAnswers) {
            return;
        }
        if (!isOver) {
            responses.onNext(MigrationCodec.response((MigrationAction.ToSource) message, memory));
        }
    }

    @Override
    public synchronized void end() {
        if (!isOver) {
            isOver = true;
            responses.onCompleted();
        }
    }

    @Override
    public void cut(String why) {
        end(Status.ABORTED.withDescription(why));
    }

    private synchronized void end(Status status) {
        if (!isOver) {
            isOver = true;
            responses.onError(status.asRuntimeException());
        }
    }

    @Override
    public void onNext(MigrateRequest request) {
        try {
            if (heard != null) {
                heard.accept(MigrationCodec.event(request));
            } else if (request.hasOffer()) {
                MigrationOffer offer = OfferCodec.fromWire(request.getOffer());
                synchronized (this) {
                    memory = offer.spec().memory();
                    wantsAnswers = request.getOffer().getWantsAnswers();
                }
                heard = offers.offered(offer, this);
            } else {
                throw new IllegalArgumentException("message on a migration stream: " + request.getMessageCase()
                        + " (expected: OFFER first, and then its answer)");
            }
        } catch (IllegalArgumentException e) {
            String text = MigrationClient.textOf(e);
            end(Status.INVALID_ARGUMENT.withDescription(text));
            tellEnd(text);
        }
    }

    @Override
    public void onError(Throwable failure) {
        broken(Status.fromThrowable(failure).getCode().toString());
    }

    @Override
    public void onCompleted() {
        broken("closed by the source");
    }

    private void broken(String why) {
        boolean wasOpen;
        synchronized (this) {
            wasOpen = !isOver;
            end();
        }
        if (wasOpen) {
            tellEnd(why);
        }
    }

    private void tellEnd(String why) {
        if (heard != null) {
            heard.accept(new MigrationEvent.StreamBroken(why));
        }
    }
}
