package io.drover.hyperv.wsman;

import io.drover.hyperv.wsman.CimException.Kind;
import io.drover.hyperv.wsman.HttpExchanges.Answer;
import io.drover.platform.polling.Deadline;
import io.drover.platform.polling.MonotonicClock;
import java.net.HttpURLConnection;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends each request with the configured login or, while Kerberos gives no ticket, with a local one. Self-fencing could
 * otherwise not pause a guest without a domain controller, and would have to turn it off. Thread-safe.
 */
final class HostLogins implements Answers {
    private static final Logger LOG = LoggerFactory.getLogger(HostLogins.class);

    /** A small part of the time that a host has to pause its guests. */
    private static final Duration TICKET_WAIT = Duration.ofSeconds(1);

    private static final Duration BACKGROUND_WAIT = Duration.ofSeconds(30);

    private static final Set<Kind> NO_TOKEN = EnumSet.of(
            Kind.KERBEROS_NO_CREDENTIALS,
            Kind.KERBEROS_WRONG_KEY,
            Kind.KERBEROS_TICKET_EXPIRED,
            Kind.KERBEROS_WRONG_SERVICE,
            Kind.KERBEROS_CLOCK_SKEW,
            Kind.KERBEROS_KDC_UNREACHABLE,
            Kind.KERBEROS_OTHER);

    private final HttpExchanges usual;
    private final Optional<HttpExchanges> local;
    private final Duration askEvery;
    private final AtomicBoolean isAsking = new AtomicBoolean();
    private volatile Deadline nextAsking = MonotonicClock.SYSTEM.in(Duration.ZERO);

    /** Whether requests skip Kerberos, so that none waits for a silent controller. */
    private volatile boolean isLocal;

    private volatile Optional<String> outage = Optional.empty();

    /** Takes how often to ask for a ticket again while the local login is in use. */
    HostLogins(HttpExchanges usual, Optional<HttpExchanges> local, Duration askEvery) {
        this.usual = usual;
        this.local = local;
        this.askEvery = askEvery;
    }

    /** As {@link HttpExchanges#send}. A request goes another way only if the host cannot have run it. */
    @Override
    public Answer send(Envelopes.Request request, boolean repeatable, Deadline deadline) {
        if (local.isEmpty()) {
            return usual.send(request, repeatable, deadline, deadline);
        }
        if (!isLocal) {
            try {
                return usual.send(request, repeatable, deadline, deadline.atMost(TICKET_WAIT));
            } catch (CimException e) {
                throwUnlessTokenIsMissing(e);
                isLocal = true;
            }
        }
        askInBackground();
        try {
            Answer answer = local.get().send(request, repeatable, deadline, deadline);
            if (answer.status() != HttpURLConnection.HTTP_UNAUTHORIZED
                    && answer.status() != HttpURLConnection.HTTP_FORBIDDEN) {
                return answer;
            }
        } catch (CimException e) {
            if (e.kind() != Kind.TLS || e.isOutcomeUnknown()) {
                throwUnlessTokenIsMissing(e);
            }
        }
        // The host refuses the local login, and Kerberos may only be slow.
        isLocal = false;
        return usual.send(request, repeatable, deadline, deadline);
    }

    private static void throwUnlessTokenIsMissing(CimException failure) {
        if (!NO_TOKEN.contains(failure.kind()) || failure.isOutcomeUnknown()) {
            throw failure;
        }
    }

    private void askInBackground() {
        if (nextAsking.isOver() && isAsking.compareAndSet(false, true)) {
            Thread.ofPlatform().name("wsman-kerberos-retry").daemon().start(this::ask);
        }
    }

    private void ask() {
        try {
            usual.tryToProve(MonotonicClock.SYSTEM.in(BACKGROUND_WAIT));
            outage.ifPresent(why -> LOG.info("Kerberos gives tickets again"));
            outage = Optional.empty();
            isLocal = false;
        } catch (CimException e) {
            if (outage.isEmpty()) {
                LOG.warn("tries a local login to Hyper-V: {}", e.getMessage());
            }
            outage = Optional.of(String.valueOf(e.getMessage()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            nextAsking = MonotonicClock.SYSTEM.in(askEvery);
            isAsking.set(false);
        }
    }

    @Override
    public Optional<String> kerberosOutage() {
        return outage.filter(why -> isLocal);
    }

    @Override
    public Optional<X509Certificate> certificate() {
        return usual.certificate().or(() -> local.flatMap(HttpExchanges::certificate));
    }

    @Override
    public void close() {
        usual.close();
        local.ifPresent(HttpExchanges::close);
    }
}
