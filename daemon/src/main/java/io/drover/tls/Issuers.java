package io.drover.tls;

import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The trusted authorities, and the issuing authorities below them that verified chains have shown. It finds the chain
 * of a certificate long after its handshake, when an issuer may have expired or be trusted no more. Thread-safe.
 */
final class Issuers {

    private static final int CACHED_MAX = 1_000;

    private final List<X509Certificate> trusted;

    /** One for each authority, from itself to a trusted one. */
    private final List<List<X509Certificate>> chains = new ArrayList<>();

    /** Every call is checked, and verifying a signature takes about a millisecond. */
    private final Map<X509Certificate, Optional<List<X509Certificate>>> cached = new ConcurrentHashMap<>();

    /** Ignores those of the others that are no authorities, or do not lead to a trusted one. */
    Issuers(List<X509Certificate> trusted, Stream<X509Certificate> others) {
        this.trusted = trusted;
        trusted.forEach(each -> chains.add(List.of(each)));
        List<X509Certificate> left =
                others.filter(this::isNew).distinct().collect(Collectors.toCollection(ArrayList::new));
        while (true) {
            List<List<X509Certificate>> below =
                    left.stream().flatMap(each -> find(each).stream()).toList();
            if (below.isEmpty()) {
                break;
            }
            chains.addAll(below);
            below.forEach(chain -> left.remove(chain.get(0)));
        }
    }

    Stream<X509Certificate> all() {
        return chains.stream().map(chain -> chain.get(0));
    }

    private boolean isNew(X509Certificate certificate) {
        return certificate.getBasicConstraints() >= 0 && all().noneMatch(certificate::equals);
    }

    /** Adds the authorities of a verified chain. */
    Issuers with(List<X509Certificate> chain) {
        return chain.stream().anyMatch(this::isNew) ? new Issuers(trusted, Stream.concat(all(), chain.stream())) : this;
    }

    /** Returns a certificate and its issuers up to a trusted one; of several such chains, the one that lasts longest. */
    Optional<List<X509Certificate>> chainOf(X509Certificate certificate) {
        if (cached.size() > CACHED_MAX) {
            cached.clear();
        }
        return cached.computeIfAbsent(certificate, this::find);
    }

    private Optional<List<X509Certificate>> find(X509Certificate certificate) {
        return chains.stream()
                .filter(chain -> hasSigned(chain.get(0), certificate))
                .map(chain ->
                        Stream.concat(Stream.of(certificate), chain.stream()).toList())
                .max(Comparator.comparing(chain -> expiryOf(firstToExpire(belowAnchor(chain)))));
    }

    /** Returns the part of a chain whose dates count. As in PKIX, those of the trusted authority do not. */
    static List<X509Certificate> belowAnchor(List<X509Certificate> chain) {
        return chain.subList(0, chain.size() - 1);
    }

    static X509Certificate firstToExpire(List<X509Certificate> chain) {
        return Collections.min(chain, Comparator.comparing(Issuers::expiryOf));
    }

    static Instant expiryOf(X509Certificate certificate) {
        return certificate.getNotAfter().toInstant();
    }

    static boolean hasSigned(X509Certificate issuer, X509Certificate certificate) {
        if (!issuer.getSubjectX500Principal().equals(certificate.getIssuerX500Principal())) {
            return false;
        }
        try {
            certificate.verify(issuer.getPublicKey());
            return true;
        } catch (GeneralSecurityException e) {
            return false;
        }
    }
}
