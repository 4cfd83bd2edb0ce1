package io.drover.api.http;

import io.drover.api.access.Logins;
import io.drover.api.access.TestLinks;
import io.drover.model.event.Reason;
import io.drover.tls.AccessRole;
import io.drover.tls.CertificateSubject;
import io.drover.tls.NodeCertificates;
import io.drover.tls.PageCertificate;
import io.drover.tls.PageKeys;
import io.drover.tls.TestPki;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;

/** The page of a closed cluster's node, with a clock that the test sets. */
final class ClosedPage implements AutoCloseable {
    static final Duration LOGIN_LIFETIME = Duration.ofHours(8);

    final NodeCertificates certificates;
    final Logins logins;
    final PageServer server;
    final List<Reason> events = new CopyOnWriteArrayList<>();
    final Map<String, BooleanSupplier> tokens = new ConcurrentHashMap<>();
    volatile Duration elapsed = Duration.ZERO;

    ClosedPage(TestPki pki, Optional<PageCertificate> own, Pages pages) throws IOException {
        certificates = new NodeCertificates(
                pki.issue("node1", AccessRole.AGENT),
                new CertificateSubject("node1", AccessRole.AGENT, TestPki.CLUSTER),
                List.of("localhost"),
                InstantSource.system());
        logins = new Logins(
                certificates,
                Optional.empty(),
                LOGIN_LIFETIME,
                () -> Instant.now().plus(elapsed),
                events::add);
        PageKeys keys = new PageKeys(certificates.keys(), own);
        keys.refresh(Instant.now());
        server = PageServer.start(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                Optional.of(new PageAccess(certificates.keys(), keys.context(), logins, tokens::put)),
                pages,
                () -> elapsed.toNanos());
    }

    String link(AccessRole caller, String name, String role) {
        return TestLinks.secret(logins, certificates.keys().identity().certificate(), caller, name, role);
    }

    @Override
    public void close() {
        server.close();
    }
}
