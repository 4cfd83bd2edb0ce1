package io.drover.tls;

import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import javax.naming.InvalidNameException;
import javax.naming.ldap.LdapName;
import javax.naming.ldap.Rdn;
import javax.security.auth.x500.X500Principal;

/** The holder of a certificate, whose subject is {@code CN=name,OU=role,O=cluster}. Other attributes are ignored. */
public record CertificateSubject(String name, AccessRole role, String cluster) {
    /**
     * Reads the subject without verifying the certificate.
     *
     * @throws CertificateException unless it has exactly one name, one known role and one cluster
     */
    public static CertificateSubject of(X509Certificate certificate) throws CertificateException {
        String subject = certificate.getSubjectX500Principal().getName();
        List<Rdn> parts;
        try {
            parts = new LdapName(subject).getRdns();
        } catch (InvalidNameException e) {
            throw new CertificateException(e);
        }
        return new CertificateSubject(
                attribute(parts, "CN").orElseThrow(() -> malformed(subject)),
                attribute(parts, "OU").flatMap(AccessRole::named).orElseThrow(() -> malformed(subject)),
                attribute(parts, "O").orElseThrow(() -> malformed(subject)));
    }

    private static Optional<String> attribute(List<Rdn> parts, String type) {
        List<Rdn> found =
                parts.stream().filter(part -> part.getType().equals(type)).toList();
        return found.size() == 1 && found.get(0).getValue() instanceof String value
                ? Optional.of(value)
                : Optional.empty();
    }

    private static CertificateException malformed(String subject) {
        return new CertificateException("the certificate's subject is '" + subject
                + "' (expected: CN=NAME,OU=ROLE,O=CLUSTER with a role from " + List.of(AccessRole.values()) + ")");
    }

    X500Principal toPrincipal() {
        return new X500Principal("CN=" + Rdn.escapeValue(name) + ",OU=" + role + ",O=" + Rdn.escapeValue(cluster));
    }
}
