package io.drover.api.access;

import io.drover.engine.coordinator.view.ClusterView;
import io.drover.model.node.HealthLevel;
import io.drover.model.node.ProbeStatus;
import io.drover.tls.NodeTls;
import io.drover.tls.TlsMode;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Reports a node's TLS mode and the state of its certificate among its health probes. */
public final class TlsProbe {
    static final Duration WARN_BEFORE = Duration.ofDays(30);

    private TlsProbe() {}

    /**
     * Judges a node's keys. The worst level is a warning, because an evacuation would not help.
     *
     * @param failure why the files could not be renewed or reloaded, if so
     */
    public static ProbeStatus of(NodeTls tls, Optional<String> failure, Instant now) {
        X509Certificate own = tls.keys().identity().certificate();
        X509Certificate first = tls.keys().firstToExpire();
        Instant expires = first.getNotAfter().toInstant();
        String which = first.equals(own)
                ? "its certificate"
                : "the certificate of its CA " + first.getSubjectX500Principal().getName();
        boolean isShutOut = expires.isBefore(now) && !tls.keys().isStillValid(own);
        boolean isWarning = failure.isPresent() || expires.isBefore(now.plus(WARN_BEFORE));
        return new ProbeStatus(
                name(tls.mode()),
                isWarning ? HealthLevel.WARNING : HealthLevel.HEALTHY,
                (isShutOut ? "it only renews its lease until it gets a new certificate: " : "")
                        + which
                        + (expires.isBefore(now) ? " expired at " : " expires at ")
                        + expires
                        + failure.map(why -> ", and its files need attention: " + why)
                                .orElse(""),
                now);
    }

    /** Returns the reporting nodes that accept callers without a certificate. */
    public static List<String> openNodes(ClusterView view) {
        String closed = name(TlsMode.REQUIRE);
        return view.nodes().values().stream()
                .flatMap(node -> node.report().stream())
                .filter(report -> report.health().probes().stream()
                        .noneMatch(probe -> probe.name().equals(closed)))
                .map(report -> report.node().value())
                .toList();
    }

    /** The names of configured probes cannot contain a colon. */
    private static String name(TlsMode mode) {
        return "tls:" + mode;
    }
}
