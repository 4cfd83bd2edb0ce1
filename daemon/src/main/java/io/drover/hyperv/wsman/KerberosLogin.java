package io.drover.hyperv.wsman;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import javax.security.auth.Subject;
import javax.security.auth.kerberos.KerberosTicket;
import javax.security.auth.login.AppConfigurationEntry;
import javax.security.auth.login.AppConfigurationEntry.LoginModuleControlFlag;
import javax.security.auth.login.Configuration;
import javax.security.auth.login.LoginContext;
import javax.security.auth.login.LoginException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds the tickets for one service. While they are in use, they are replaced in the background long before they
 * expire, so that a KDC which fails with a host is not needed for the failover. Valid tickets are kept until their
 * replacement has arrived. Confined to one thread, except where stated.
 */
final class KerberosLogin {
    private static final Logger LOG = LoggerFactory.getLogger(KerberosLogin.class);
    private static final String MODULE = "com.sun.security.auth.module.Krb5LoginModule";
    private static final int RENEWALS_PER_LIFETIME = 10;

    /** Longer than the 90 s for which the JDK waits for one silent KDC before it tries the next. */
    private static final Duration RETRY_MAX = Duration.ofMinutes(2);

    /** How long a request waits for the replacement of rejected tickets before it tries them again. */
    private static final Duration REPLACEMENT_WAIT = Duration.ofSeconds(3);

    private final WsmanAuthentication.Ticket source;
    private final Callable<?> fetchServiceTicket;
    private final InstantSource clock;
    private volatile @Nullable Tickets held;
    private CompletableFuture<Void> renewal = CompletableFuture.completedFuture(null);

    /** A ticket-granting ticket and the service ticket that was obtained with it. */
    private static final class Tickets {
        final Subject subject;
        final Instant end;
        final Duration retryAfter;
        Instant renewAt;
        volatile Instant overdueAt = Instant.MAX;
        volatile boolean isRejected;

        Tickets(Subject subject, Instant now) {
            this.subject = subject;
            end = subject.getPrivateCredentials(KerberosTicket.class).stream()
                    .map(ticket -> ticket.getEndTime().toInstant())
                    .min(Comparator.naturalOrder())
                    .orElse(now);
            Duration interval = Duration.between(now, end).dividedBy(RENEWALS_PER_LIFETIME);
            renewAt = now.plus(interval);
            retryAfter = interval.compareTo(RETRY_MAX) < 0 ? interval : RETRY_MAX;
        }
    }

    /**
     * Does not log in yet.
     *
     * @param fetchServiceTicket adds the service ticket to the subject that runs it; called on any thread
     */
    KerberosLogin(WsmanAuthentication.Ticket source, Callable<?> fetchServiceTicket, InstantSource clock) {
        this.source = source;
        this.fetchServiceTicket = fetchServiceTicket;
        this.clock = clock;
    }

    /**
     * Returns a subject with valid tickets. Waits for the KDC only if there are none, or briefly after a rejection.
     *
     * @throws LoginException if no ticket-granting ticket is available
     * @throws CompletionException if no service ticket is available
     */
    Subject subject() throws LoginException {
        Tickets present = held;
        Instant now = clock.instant();
        if (present == null || !now.isBefore(present.end)) {
            return logIn();
        }
        boolean isRejected = present.isRejected;
        if (renewal.isDone() && (isRejected || now.isAfter(present.renewAt))) {
            present.isRejected = false;
            present.renewAt = now.plus(present.retryAfter);
            if (present.renewAt.isBefore(present.overdueAt)) {
                present.overdueAt = present.renewAt;
            }
            renewal = CompletableFuture.runAsync(this::renew, KerberosLogin::inBackground);
            if (isRejected) {
                renewal.copy()
                        .completeOnTimeout(null, REPLACEMENT_WAIT.toNanos(), TimeUnit.NANOSECONDS)
                        .join();
            }
        }
        return Objects.requireNonNull(held).subject;
    }

    private Subject logIn() throws LoginException {
        Subject subject = new Subject();
        new LoginContext("drover-wsman", subject, null, configuration()).login();
        Subject.callAs(subject, fetchServiceTicket);
        held = new Tickets(subject, clock.instant());
        return subject;
    }

    private void renew() {
        try {
            logIn();
        } catch (LoginException | CompletionException e) {
            // The settings probe reports a renewal that keeps failing.
            LOG.debug("the Kerberos tickets were not renewed", e);
        }
    }

    private static void inBackground(Runnable work) {
        Thread.ofPlatform().name("wsman-kerberos-renewal").daemon().start(work);
    }

    /** Returns whether the missing ticket once existed, either here or in the cache. */
    boolean hasExpired() {
        if (held != null) {
            return true;
        }
        return source instanceof WsmanAuthentication.Ticket.Cache cache
                && cache.file()
                        .or(TicketCache::usual)
                        .flatMap(TicketCache::end)
                        .filter(end -> !end.isAfter(clock.instant()))
                        .isPresent();
    }

    /** Returns whether there are valid tickets that no host has rejected. */
    boolean hasTickets() {
        Tickets present = held;
        return present != null && !present.isRejected && clock.instant().isBefore(present.end);
    }

    /** Makes the next request replace this subject's tickets, unless that has happened already. Thread-safe. */
    @SuppressWarnings("ReferenceEquality") // Each login has its own subject.
    void reject(Subject subject) {
        Tickets present = held;
        if (present != null && present.subject == subject) {
            present.isRejected = true;
        }
    }

    /** Returns when the tickets expire, if their renewal is overdue. Thread-safe. */
    Optional<Instant> unrenewedTicketEnd() {
        return Optional.ofNullable(held)
                .filter(present -> clock.instant().isAfter(present.overdueAt))
                .map(present -> present.end);
    }

    /** Never prompts, because a daemon runs unattended. */
    private Configuration configuration() {
        Map<String, String> options = new HashMap<>();
        options.put("doNotPrompt", "true");
        options.put("isInitiator", "true");
        // Otherwise a changed krb5.conf would be read only by the next process.
        options.put("refreshKrb5Config", "true");
        if (source instanceof WsmanAuthentication.Ticket.Keytab keytab) {
            options.put("useKeyTab", "true");
            options.put("keyTab", keytab.file().toString());
            options.put("principal", keytab.principal());
        } else if (source instanceof WsmanAuthentication.Ticket.Cache cache) {
            options.put("useTicketCache", "true");
            cache.file().ifPresent(file -> options.put("ticketCache", file.toString()));
        }
        AppConfigurationEntry entry = new AppConfigurationEntry(MODULE, LoginModuleControlFlag.REQUIRED, options);
        return new Configuration() {
            @Override
            public AppConfigurationEntry[] getAppConfigurationEntry(String name) {
                return new AppConfigurationEntry[] {entry};
            }
        };
    }
}
