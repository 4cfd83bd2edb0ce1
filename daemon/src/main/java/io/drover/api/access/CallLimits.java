package io.drover.api.access;

import io.drover.tls.AccessRole;
import io.drover.tls.CertificateSubject;
import io.grpc.Context;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.grpc.StatusException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.function.LongSupplier;

/**
 * Limits the rate and number of each caller's gRPC calls. A caller is a certificate's holder, or else an address. Calls
 * over the rate first wait their turn, so a script that awaits its answers is slowed but never refused. Agents' calls
 * pass untouched, because leases depend on them. Must be served behind {@link Authorization}, if any. Thread-safe.
 */
public final class CallLimits implements ServerInterceptor, AutoCloseable {
    /** As many calls may be open as the coordinator queues requests. */
    private static final Quota ORDINARY = new Quota(500, 5_000, Duration.ofSeconds(2), 1_000, Duration.ofSeconds(30));

    private static final Quota JOINING = new Quota(1, 10, Duration.ZERO, 16, Duration.ofSeconds(10));

    /**
     * What one caller may do.
     *
     * @param timeout the longest that a call waits for its turn
     * @param requestTime how long the request may take to arrive after that
     */
    record Quota(int perSecond, int burst, Duration timeout, int openMax, Duration requestTime) {}

    private final Gate ordinary;
    private final Gate joining;
    private final ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(
            1,
            Thread.ofPlatform().name("drover-call-limits").daemon().factory(),
            new ThreadPoolExecutor.DiscardPolicy());

    /** Takes a monotonic clock. */
    public CallLimits(LongSupplier nanoTime) {
        this(ORDINARY, nanoTime);
    }

    CallLimits(Quota quota, LongSupplier nanoTime) {
        ordinary = new Gate(quota, nanoTime);
        joining = new Gate(JOINING, nanoTime);
        timer.setRemoveOnCancelPolicy(true);
    }

    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        MethodDescriptor<Q, R> method = call.getMethodDescriptor();
        Optional<CertificateSubject> holder = Authorization.CALLER.get();
        // In an open cluster, only the method tells an agent from a person.
        if (holder.map(CertificateSubject::role)
                .or(() -> MethodRoles.of(method))
                .equals(Optional.of(AccessRole.AGENT))) {
            return next.startCall(call, headers);
        }
        String caller = holder.map(CertificateSubject::name).orElseGet(() -> addressOf(call));
        boolean isJoining = MethodRoles.takesToken(method);
        Gate gate = isJoining ? joining : ordinary;
        try {
            // A stranger may have many addresses, so all strangers share one count of open calls.
            Duration wait = gate.enter(caller, isJoining ? "joining hosts" : caller);
            return new TimedCall<>(call, timer, wait).start(next, headers, gate.quota.requestTime());
        } catch (StatusException e) {
            call.close(e.getStatus(), new Metadata());
            return new ServerCall.Listener<>() {};
        }
    }

    private static String addressOf(ServerCall<?, ?> call) {
        SocketAddress remote = call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR);
        return remote instanceof InetSocketAddress address
                ? address.getAddress().getHostAddress()
                : String.valueOf(remote);
    }

    @Override
    public void close() {
        timer.shutdownNow();
    }

    private static final class Gate {
        private final Quota quota;
        private final CallRate rate;
        private final Map<String, Integer> open = new HashMap<>();

        Gate(Quota quota, LongSupplier nanoTime) {
            this.quota = quota;
            this.rate = new CallRate(quota.perSecond(), quota.burst(), nanoTime);
        }

        /** Counts the current call against its group until it ends, and returns how long it must wait. */
        synchronized Duration enter(String caller, String group) throws StatusException {
            if (open.getOrDefault(group, 0) >= quota.openMax()) {
                throw tooMany(group, quota.openMax() + " at a time");
            }
            Duration wait = rate.reserve(caller, quota.timeout())
                    .orElseThrow(() -> tooMany(caller, quota.perSecond() + " a second"));
            open.merge(group, 1, Integer::sum);
            Context.current().addListener(ended -> leave(group), Runnable::run);
            return wait;
        }

        private synchronized void leave(String group) {
            open.computeIfPresent(group, (name, count) -> count == 1 ? null : count - 1);
        }

        private static StatusException tooMany(String caller, String limit) {
            return Status.RESOURCE_EXHAUSTED
                    .withDescription("too many calls from " + caller + " (limit: " + limit
                            + "); nothing was done, so try again in a few seconds")
                    .asException();
        }
    }
}
