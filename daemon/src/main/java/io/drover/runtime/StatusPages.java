package io.drover.runtime;

import io.drover.api.ClusterServiceServer;
import io.drover.api.ProblemTrailer;
import io.drover.api.http.PageAccess;
import io.drover.api.http.PageServer;
import io.drover.api.http.Pages;
import io.drover.api.http.Query;
import io.drover.codec.Enums;
import io.drover.config.AgentConfig;
import io.drover.config.OwnName;
import io.drover.metrics.DroverMetrics;
import io.drover.model.Labelled;
import io.drover.model.NodeId;
import io.drover.model.problem.RefusalCode;
import io.drover.model.problem.RequestError;
import io.drover.model.problem.RequestException;
import io.drover.platform.json.ProtoJson;
import io.drover.proto.v1.ClusterServiceGrpc;
import io.drover.proto.v1.GetStatusRequest;
import io.drover.proto.v1.GetStatusResponse;
import io.drover.proto.v1.ListEventsRequest;
import io.drover.proto.v1.ListOperationsRequest;
import io.drover.runtime.process.EventLoop;
import io.drover.transport.Channels;
import io.grpc.Channel;
import io.grpc.MethodDescriptor;
import io.grpc.stub.StreamObserver;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Provides the content of the agent's HTTP pages. Thread-safe. */
final class StatusPages implements Pages {
    /** An event loop that has not run for this long is stuck. */
    private static final Duration LOOP_LIMIT = Duration.ofSeconds(5);

    /** Long enough for a failed call to the coordinator followed by a read of the records. */
    private static final long ANSWER_SECONDS = 6;

    private final ClusterServiceServer service;
    private final NodeId self;
    private final Supplier<Channel> agent;
    private final DroverMetrics metrics;
    private final EventLoop loop;
    private final Supplier<Optional<String>> notReady;

    private StatusPages(
            NodeId self,
            ClusterServiceServer service,
            Supplier<Channel> agent,
            DroverMetrics metrics,
            EventLoop loop,
            Supplier<Optional<String>> notReady) {
        this.service = service;
        this.self = self;
        this.agent = agent;
        this.metrics = metrics;
        this.loop = loop;
        this.notReady = notReady;
    }

    /** Starts serving the pages. */
    static PageServer open(
            AgentConfig config,
            Optional<PageAccess> closed,
            AgentAccess access,
            ClusterServiceServer service,
            Channels channels,
            DroverMetrics metrics,
            EventLoop loop,
            AgentNode node) {
        StatusPages pages = new StatusPages(
                config.node(),
                service,
                () -> channels.to(config.localGrpc().toString()),
                metrics,
                loop,
                node::notReady);
        // Only the coordinator has the data for cluster-wide gauges, so only it exports them.
        metrics.statusFrom(() -> access.coordinates()
                ? call(service, ClusterServiceGrpc.getGetStatusMethod(), GetStatusRequest.getDefaultInstance())
                : GetStatusResponse.getDefaultInstance());
        return PageServer.start(
                new InetSocketAddress(
                        OwnName.listeningFor(config.http().host()),
                        config.http().port()),
                closed,
                pages);
    }

    @Override
    public String metrics() {
        return metrics.prometheusText();
    }

    @Override
    public GetStatusResponse status() {
        return call(service, ClusterServiceGrpc.getGetStatusMethod(), GetStatusRequest.getDefaultInstance()).toBuilder()
                .setAnsweredBy(self.value())
                .build();
    }

    @Override
    public Channel agent() {
        return agent.get();
    }

    @Override
    public byte[] statusJson(Query query) {
        return ProtoJson.prettyBytes(call(
                service,
                ClusterServiceGrpc.getGetStatusMethod(),
                GetStatusRequest.newBuilder()
                        .setPageSize(query.pageSize())
                        .setPageToken(query.pageToken())
                        .build()));
    }

    @Override
    public byte[] operationsJson(Query query) {
        return ProtoJson.prettyBytes(call(
                service,
                ClusterServiceGrpc.getListOperationsMethod(),
                ListOperationsRequest.newBuilder()
                        .setPageSize(query.pageSize())
                        .setPageToken(query.pageToken())
                        .build()));
    }

    @Override
    public byte[] eventsJson(Query query) {
        return ProtoJson.prettyBytes(call(
                service,
                ClusterServiceGrpc.getListEventsMethod(),
                ListEventsRequest.newBuilder()
                        .setLimit(query.limit())
                        .setPageSize(query.pageSize())
                        .setPageToken(query.pageToken())
                        .build()));
    }

    /** Calls the gRPC service in this process, so that HTTP and gRPC give the same answers. */
    static <Q, R> R call(ClusterServiceServer service, MethodDescriptor<Q, R> method, Q request) {
        CompletableFuture<R> answer = new CompletableFuture<>();
        service.call(method, request, new StreamObserver<>() {
            @Override
            public void onNext(R value) {
                answer.complete(value);
            }

            @Override
            public void onError(Throwable failure) {
                answer.completeExceptionally(failure);
            }

            @Override
            public void onCompleted() {}
        });
        try {
            return answer.orTimeout(ANSWER_SECONDS, TimeUnit.SECONDS).join();
        } catch (CompletionException e) {
            throw ProblemTrailer.of(e)
                    .<RuntimeException>map(told -> new RequestException(
                            RequestError.of(Enums.PROBLEM_KIND.fromProto(told.getKind()), told.getWhat(), told.getWhy())
                                    .coded(Labelled.find(RefusalCode.class, told.getCode())
                                            .orElse(RefusalCode.OTHER))))
                    .orElse(e);
        }
    }

    @Override
    public Condition alive() {
        Duration still = loop.sinceLastTurn();
        boolean alive = still.compareTo(LOOP_LIMIT) < 0;
        return new Condition(
                alive,
                alive ? "alive" : "the event loop has not responded for " + still.toSeconds() + " s (limit 5 s)");
    }

    @Override
    public Condition ready() {
        Optional<String> missing = notReady.get();
        return new Condition(missing.isEmpty(), missing.orElse("ready"));
    }
}
