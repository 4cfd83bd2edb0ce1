package io.drover.api.access;

import io.drover.model.problem.Fault;
import io.drover.model.problem.FaultKind;
import io.drover.tls.CertificateLedger;
import io.drover.tls.CertificateLedger.Line;
import io.drover.tls.CertificateSubject;
import io.drover.tls.NodeCertificates;
import java.io.IOException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Finds the credentials of people and programs that are about to expire. A holder's latest count as in use, because a
 * script for power cuts may not run for years. Earlier ones count once an agent has seen them near their end. Agents
 * share what they see through the ledger. Thread-safe.
 */
public final class ExpiringCredentials {

    /** The problem must not count as solved at the moment when it begins to hurt. */
    private static final Duration REPORTED_AFTER = Duration.ofDays(7);

    /** Another PKI renews such certificates automatically. They would fill the ledger, and always be about to expire. */
    private static final Duration SHORT_LIVED = Duration.ofHours(25);

    private final NodeCertificates certificates;
    private final InstantSource clock;
    private final Set<X509Certificate> seen = ConcurrentHashMap.newKeySet();

    /** Begins to note which credentials this agent accepts. */
    public ExpiringCredentials(NodeCertificates certificates, InstantSource clock) {
        this.certificates = certificates;
        this.clock = clock;
        certificates.keys().onUse(seen::add);
    }

    /** Adds to the ledger what the calls since the last time have shown. Blocks on the disk only if that is news. */
    public void recordUse() throws IOException {
        CertificateLedger ledger = certificates.keys().ledger();
        List<Line> news = new ArrayList<>();
        for (X509Certificate certificate : List.copyOf(seen)) {
            seen.remove(certificate);
            Line line = lineOf(certificate);
            if (ledger.lines().containsKey(line.serial())) {
                if (isDue(line) && !isInUse(line, ledger)) {
                    news.add(useOf(line));
                }
            } else if (line.isWellFormed()
                    && ledger.lines().size() < CertificateLedger.LINES_MAX / 2
                    && certificate.getNotBefore().toInstant().plus(SHORT_LIVED).isBefore(line.expires())) {
                news.add(line);
            }
        }
        if (!news.isEmpty()) {
            certificates.merge(news);
        }
    }

    private static Line lineOf(X509Certificate identified) {
        try {
            return Line.of(identified, CertificateSubject.of(identified));
        } catch (CertificateException e) {
            throw new AssertionError("an identified caller has a subject", e);
        }
    }

    /** Returns one problem for each holder, about the credentials that expire first. */
    public List<Fault> problems() {
        CertificateLedger ledger = certificates.keys().ledger();
        Map<String, Fault> byHolder = new LinkedHashMap<>();
        ledger.lines().values().stream()
                .filter(line -> isDue(line) && isInUse(line, ledger))
                .sorted(Comparator.comparing(Line::expires))
                .forEachOrdered(line -> byHolder.putIfAbsent(
                        line.name(),
                        FaultKind.CREDENTIALS_EXPIRING.about(
                                line.name(),
                                line.role(),
                                line.serial(),
                                line.expires().isBefore(clock.instant()) ? "expired" : "expire",
                                line.expires())));
        return List.copyOf(byHolder.values());
    }

    private boolean isDue(Line line) {
        Instant now = clock.instant();
        return !line.isRevoked()
                && line.expires().isBefore(now.plus(TlsProbe.WARN_BEFORE))
                && line.expires().isAfter(now.minus(REPORTED_AFTER))
                && line.isOfClient();
    }

    private static boolean isInUse(Line line, CertificateLedger ledger) {
        boolean isRenewed = line.isOfHostsAdministrator()
                || ledger.lines().values().stream()
                        .anyMatch(other -> other.name().equalsIgnoreCase(line.name())
                                && other.isOfClient()
                                && !other.isRevoked()
                                && other.expires().isAfter(line.expires()));
        return !isRenewed || ledger.lines().containsKey(useOf(line).serial());
    }

    private static Line useOf(Line line) {
        return line.stillUsed(line.expires().plus(REPORTED_AFTER));
    }
}
