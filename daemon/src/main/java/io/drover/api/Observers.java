package io.drover.api;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.Optional;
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

    /** Makes a unary call. It fails with {@code UNAVAILABLE} if there is no channel. */
    public static <Q, R> CompletableFuture<R> call(
            Optional<Channel> agent, MethodDescriptor<Q, R> method, Q request, Duration limit) {
        CompletableFuture<R> answer = new CompletableFuture<>();
        agent.ifPresentOrElse(
                channel -> ClientCalls.asyncUnaryCall(
                        channel.newCall(method, CallOptions.DEFAULT.withDeadlineAfter(limit)),
                        request,
                        completing(answer)),
                () -> answer.completeExceptionally(Status.UNAVAILABLE.asException()));
        return answer;
    }
}
