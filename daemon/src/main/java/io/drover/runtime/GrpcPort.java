package io.drover.runtime;

import io.drover.api.Callers;
import io.drover.api.Forwarding;
import io.drover.api.StrictRequests;
import io.drover.api.access.Authorization;
import io.drover.api.access.CallLimits;
import io.drover.api.access.UnreadAnswers;
import io.drover.config.HostPort;
import io.drover.config.OwnName;
import io.drover.model.problem.ErrorKind;
import io.drover.model.problem.RequestError;
import io.drover.model.problem.RequestException;
import io.drover.platform.polling.MonotonicClock;
import io.drover.tls.NodeTls;
import io.drover.transport.AgentCredentials;
import io.drover.transport.Channels;
import io.grpc.BindableService;
import io.grpc.Server;
import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.protobuf.services.HealthStatusManager;
import io.grpc.protobuf.services.ProtoReflectionServiceV1;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.UnresolvedAddressException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** An agent's gRPC server. */
final class GrpcPort {
    /** A client that connects and stays silent is dropped after this long. */
    private static final long HANDSHAKE_SECONDS = 20;

    private GrpcPort() {}

    /**
     * Serves the given services, health checks and reflection until the result is closed.
     *
     * @throws RequestException if the address cannot be bound
     */
    static AutoCloseable open(HostPort address, Optional<NodeTls> tls, List<BindableService> services) {
        HealthStatusManager health = new HealthStatusManager();
        NettyServerBuilder builder = Channels.accept(NettyServerBuilder.forAddress(
                new InetSocketAddress(OwnName.listeningFor(address.host()), address.port()),
                AgentCredentials.ofServer(tls)));
        services.forEach(builder::addService);
        builder.intercept(new StrictRequests());
        builder.intercept(new UnreadAnswers());
        builder.handshakeTimeout(HANDSHAKE_SECONDS, TimeUnit.SECONDS);
        CallLimits limits = new CallLimits(MonotonicClock.SYSTEM::nanos);
        // The interceptor that is added first runs last.
        builder.intercept(limits);
        tls.map(Authorization::new).ifPresent(builder::intercept);
        Server server = builder.intercept(Forwarding.noticing())
                .intercept(Callers.noticing())
                .addService(health.getHealthService())
                .addService(ProtoReflectionServiceV1.newInstance())
                .build();
        server.getServices()
                .forEach(service ->
                        health.setStatus(service.getServiceDescriptor().getName(), ServingStatus.SERVING));
        try {
            server.start();
        } catch (IOException e) {
            throw new RequestException(RequestError.of(
                    ErrorKind.FAILED,
                    "the agent does not start",
                    "it cannot listen on " + address + ": " + why(e),
                    "stop whatever uses the port, or set another 'grpc' in the configuration"));
        }
        return () -> {
            health.enterTerminalState();
            server.shutdown();
            if (!server.awaitTermination(1, TimeUnit.SECONDS)) {
                server.shutdownNow();
            }
            limits.close();
        };
    }

    private static String why(Throwable failure) {
        Throwable cause = failure;
        while (cause.getCause() != null) {
            cause = cause.getCause();
        }
        return cause instanceof UnresolvedAddressException
                ? "the name has no address"
                : String.valueOf(cause.getMessage());
    }
}
