package io.drover.api;

import io.drover.model.problem.ErrorKind;
import io.drover.model.problem.Fault;
import io.drover.model.problem.FaultRemedy;
import io.drover.model.problem.RequestError;
import io.drover.model.problem.RequestException;
import io.drover.model.remedy.ActionKind;
import io.drover.model.remedy.Remedy;
import io.drover.platform.remote.LostCalls;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.Optional;

/** Takes a call to the coordinator. A forwarded call is marked, so that none is forwarded twice. */
public final class Forwarding {
    private static final Metadata.Key<String> HEADER =
            Metadata.Key.of("drover-forwarded", Metadata.ASCII_STRING_MARSHALLER);

    private static final Context.Key<Boolean> FORWARDED = Context.keyWithDefault("forwarded", false);

    private Forwarding() {}

    /**
     * Runs {@code here} if this node coordinates, and otherwise relays the call and its answers.
     *
     * @param limit how long the coordinator may take; empty for a stream that lasts
     */
    static <Q, R> void toCoordinator(
            ClusterAccess cluster,
            MethodDescriptor<Q, R> method,
            Q request,
            Optional<Duration> limit,
            StreamObserver<R> out,
            Runnable here) {
        Optional<Channel> coordinator = cluster.coordinator();
        if (cluster.coordinates()) {
            try {
                here.run();
            } catch (RequestException e) {
                out.onError(ProblemTrailer.toStatus(e));
            }
        } else if (isForwarded() || coordinator.isEmpty()) {
            out.onError(ProblemTrailer.toStatus(cluster.noCoordinator()));
        } else {
            CallOptions options =
                    limit.map(CallOptions.DEFAULT::withDeadlineAfter).orElse(CallOptions.DEFAULT);
            ClientCalls.asyncServerStreamingCall(
                    marked(coordinator.get().newCall(method, options)),
                    request,
                    Observers.of(out::onNext, failure -> out.onError(translated(failure, cluster)), out::onCompleted));
        }
    }

    /** Whether another agent forwarded the current call. */
    static boolean isForwarded() {
        return FORWARDED.get();
    }

    /** Returns a server interceptor that detects the mark. */
    public static ServerInterceptor noticing() {
        return new ServerInterceptor() {
            @Override
            public <Q, R> ServerCall.Listener<Q> interceptCall(
                    ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
                Context context = Context.current().withValue(FORWARDED, headers.containsKey(HEADER));
                return Contexts.interceptCall(context, call, headers, next);
            }
        };
    }

    private static <Q, R> ClientCall<Q, R> marked(ClientCall<Q, R> call) {
        return new SimpleForwardingClientCall<>(call) {
            @Override
            public void start(Listener<R> listener, Metadata headers) {
                headers.put(HEADER, "1");
                super.start(listener, headers);
            }
        };
    }

    /** Returns the error for a failed forwarded call: the coordinator's own problem, or "no coordinator". */
    private static Throwable translated(Throwable failure, ClusterAccess cluster) {
        boolean gone = LostCalls.isLost(Status.fromThrowable(failure))
                && ProblemTrailer.of(failure).isEmpty();
        return gone ? ProblemTrailer.toStatus(cluster.noCoordinator()) : failure;
    }

    /** Words the refusal of a request. Trying again helps only if an election can succeed. */
    public static RequestError refusal(Fault why) {
        String what = "the cluster cannot take requests now";
        return why.remedy() == FaultRemedy.NONE
                ? RequestError.of(
                        ErrorKind.NO_COORDINATOR,
                        what,
                        "no coordinator answers; another is elected within seconds",
                        Remedy.of("try again in a few seconds"),
                        Remedy.of(ActionKind.SHOW_STATUS))
                : RequestError.of(ErrorKind.NO_COORDINATOR, what, why.text(), Remedy.of(ActionKind.SHOW_STATUS));
    }
}
