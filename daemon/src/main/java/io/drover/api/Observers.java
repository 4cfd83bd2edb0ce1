package io.drover.api;

import io.grpc.stub.StreamObserver;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/** Connects gRPC's observers to functions and stages. */
public final class Observers {
    private Observers() {}

    static <R> StreamObserver<R> of(Consumer<R> next, Consumer<Throwable> error, Runnable completed) {
        return new StreamObserver<>() {
            @Override
            public void onNext(R value) {
                next.accept(value);
            }

            @Override
            public void onError(Throwable failure) {
                error.accept(failure);
            }

            @Override
            public void onCompleted() {
                completed.run();
            }
        };
    }

    /** Ends a call with the stage's value or failure. */
    public static <R> void answer(CompletionStage<R> stage, StreamObserver<R> out) {
        stage.whenComplete((value, failure) -> {
            if (failure != null) {
                out.onError(ProblemTrailer.toStatus(failure));
            } else {
                out.onNext(value);
                out.onCompleted();
            }
        });
    }

    /** Returns an observer of a unary call that completes a future. */
    public static <R> StreamObserver<R> completing(CompletableFuture<R> answer) {
        return of(answer::complete, answer::completeExceptionally, () -> {});
    }
}
