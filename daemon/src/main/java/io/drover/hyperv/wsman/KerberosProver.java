package io.drover.hyperv.wsman;

import com.google.common.base.Throwables;
import io.drover.hyperv.wsman.CimException.Kind;
import io.drover.platform.polling.Deadline;
import io.drover.platform.polling.MonotonicClock;
import java.net.http.HttpHeaders;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Base64;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import javax.security.auth.Subject;
import javax.security.auth.login.LoginException;
import org.ietf.jgss.GSSContext;
import org.ietf.jgss.GSSException;
import org.ietf.jgss.GSSManager;
import org.ietf.jgss.GSSName;
import org.ietf.jgss.Oid;
import org.jspecify.annotations.Nullable;

/**
 * Authenticates with Kerberos through SSPI or JGSS, one token per proof. Tickets are fetched on a dedicated thread,
 * because the JDK waits uninterruptibly for a silent KDC until its own configured timeout.
 */
final class KerberosProver implements Prover {
    private static final String SPNEGO = "1.3.6.1.5.5.2";
    private static final int QUEUE_MAX = 64;

    /** Shorter than a health probe's timeout, so that the probe reports the KDC instead of a silent hypervisor. */
    private static final Duration WAIT_WITHOUT_KDC = Duration.ofSeconds(2);

    private final WsmanAuthentication.Kerberos settings;
    private final String host;
    private final boolean isSealing;
    private final Optional<SecurityLibrary> sspi;
    private final KerberosLogin login;
    private final ThreadPoolExecutor thread;

    /** Whether a request has found the KDC unreachable, and none has got a token since. */
    private volatile boolean isKdcAway;

    /**
     * Asks for SSPI only if the tickets are the system's.
     *
     * @param isSealing whether the logins are to encrypt messages
     */
    KerberosProver(
            WsmanAuthentication.Kerberos settings,
            String host,
            boolean isSealing,
            Supplier<Optional<SecurityLibrary>> sspi) {
        this.isSealing = isSealing;
        this.sspi = settings.ticket() instanceof WsmanAuthentication.Ticket.OfSystem ? sspi.get() : Optional.empty();
        this.settings = settings;
        this.host = host;
        this.login = new KerberosLogin(settings.ticket(), this::fetchServiceTicket, InstantSource.system());
        this.thread = new ThreadPoolExecutor(
                1,
                1,
                30,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(QUEUE_MAX),
                Thread.ofPlatform().name("wsman-kerberos").daemon().factory());
        thread.allowCoreThreadTimeOut(true);
    }

    @Override
    public Proof begin(Optional<X509Certificate> certificate, Deadline deadline) throws InterruptedException {
        Future<Proof> made = submit(() -> sspi.isPresent() ? ofWindows(sspi.get(), certificate) : make());
        boolean isBrief = isKdcAway && deadline.remainingNs() > WAIT_WITHOUT_KDC.toNanos();
        Deadline limit = isBrief ? MonotonicClock.SYSTEM.in(WAIT_WITHOUT_KDC) : deadline;
        try {
            Proof proof = made.get(limit.remainingNs(), TimeUnit.NANOSECONDS);
            isKdcAway = false;
            return proof;
        } catch (TimeoutException e) {
            isKdcAway = true;
            throw KerberosFailures.silence(service(), limit.whole(), e);
        } catch (ExecutionException e) {
            CimException failure = e.getCause() instanceof CimException known
                    ? known
                    : KerberosFailures.of(service(), e.getCause() == null ? e : e.getCause());
            isKdcAway = failure.kind() == Kind.KERBEROS_KDC_UNREACHABLE;
            throw failure;
        } finally {
            if (made.cancel(false)) {
                // Abandoned requests would fill the queue while the thread waits for a silent KDC.
                thread.purge();
            }
        }
    }

    @Override
    public Optional<Instant> unrenewedTicketEnd() {
        return login.unrenewedTicketEnd();
    }

    private Future<Proof> submit(Callable<Proof> making) {
        try {
            return thread.submit(making);
        } catch (RejectedExecutionException e) {
            throw CimException.of(
                            thread.isShutdown() ? Kind.CANCELLED : Kind.BUSY,
                            "Kerberos for " + service() + ": "
                                    + (thread.isShutdown()
                                            ? "the session is closed"
                                            : QUEUE_MAX + " requests are waiting"))
                    .build();
        }
    }

    /** The JDK's bridge stands in after a failure for which Windows names no cause that is known. */
    private Proof ofWindows(SecurityLibrary library, Optional<X509Certificate> certificate) {
        try {
            return isSealing
                    ? SspiProof.ofSealingKerberos(library, service())
                    : SspiProof.of(library, service(), settings.mutual(), certificate);
        } catch (CimException first) {
            if (first.kind() != Kind.KERBEROS_OTHER) {
                throw first;
            }
            try {
                return make();
            } catch (GSSException | CimException second) {
                first.addSuppressed(second);
                throw first;
            }
        }
    }

    private Proof make() throws GSSException {
        try {
            if (settings.ticket() instanceof WsmanAuthentication.Ticket.OfSystem) {
                return token(Jgss.ofSystem(service()), () -> false);
            }
            boolean isHeld = login.hasTickets();
            Subject subject = login.subject();
            return Subject.callAs(
                    subject,
                    () -> token(Jgss.ofJava(new Oid(SPNEGO)), () -> {
                        login.reject(subject);
                        return isHeld;
                    }));
        } catch (LoginException e) {
            throw login.hasExpired() ? KerberosFailures.expired(service(), e) : KerberosFailures.of(service(), e);
        } catch (CompletionException e) {
            Throwable cause = e.getCause() == null ? e : e.getCause();
            Throwables.throwIfUnchecked(cause);
            throw KerberosFailures.of(service(), cause);
        }
    }

    private Proof token(GSSManager manager, BooleanSupplier isOutdated) throws GSSException {
        Oid mechanism = new Oid(SPNEGO);
        GSSName peer = manager.createName("HTTP@" + host, GSSName.NT_HOSTBASED_SERVICE);
        GSSContext context = manager.createContext(peer, mechanism, null, GSSContext.DEFAULT_LIFETIME);
        try {
            context.requestMutualAuth(settings.mutual());
            context.requestCredDeleg(false);
            if (isSealing) {
                context.requestConf(true);
                context.requestInteg(true);
                context.requestReplayDet(true);
                context.requestSequenceDet(true);
            }
            byte[] token = context.initSecContext(new byte[0], 0, 0);
            return new Token(context, Base64.getEncoder().encodeToString(token), isOutdated);
        } catch (GSSException e) {
            context.dispose();
            throw e;
        }
    }

    /** JGSS fetches a service ticket only to make a token, and then keeps it in the calling subject. */
    private @Nullable Void fetchServiceTicket() throws GSSException {
        token(Jgss.ofJava(new Oid(SPNEGO)), () -> false).close();
        return null;
    }

    private String service() {
        return "HTTP/" + host;
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }

    /** One request's token, and the context that verifies the host's reply. */
    private final class Token implements Proof {
        private final GSSContext context;
        private final String token;
        private final BooleanSupplier isOutdated;

        Token(GSSContext context, String token, BooleanSupplier isOutdated) {
            this.context = context;
            this.token = token;
            this.isOutdated = isOutdated;
        }

        @Override
        public boolean isOutdated(Optional<X509Certificate> shown) {
            return isOutdated.getAsBoolean();
        }

        @Override
        public String authorization() {
            return "Negotiate " + token;
        }

        @Override
        public boolean proceed(byte[] reply) {
            try {
                context.initSecContext(reply, 0, reply.length);
                return false;
            } catch (GSSException e) {
                throw KerberosFailures.of(service(), e);
            }
        }

        @Override
        public Optional<Seal> seal() {
            return context.isEstablished() && context.getMutualAuthState()
                    ? Optional.of(new JgssSeal(context))
                    : Optional.empty();
        }

        @Override
        public void check(int status, HttpHeaders headers) {
            try {
                Optional<byte[]> reply = Prover.token(headers);
                if (reply.isPresent() && !context.isEstablished()) {
                    context.initSecContext(reply.get(), 0, reply.get().length);
                }
                // A 401 with no reason in its token is reported by the caller, which has the full response.
                if (Prover.requiresToken(status)
                        && settings.mutual()
                        && !(context.isEstablished() && context.getMutualAuthState())) {
                    throw KerberosFailures.unproven(service());
                }
            } catch (GSSException e) {
                throw status == 401
                        ? KerberosFailures.of(service(), e)
                        : KerberosFailures.of(service(), e).withOutcomeUnknown();
            }
        }

        @Override
        public void close() {
            try {
                context.dispose();
            } catch (GSSException e) {
                // The context is being discarded anyway.
            }
        }
    }
}
