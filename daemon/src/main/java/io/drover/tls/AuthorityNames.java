package io.drover.tls;

import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bouncycastle.asn1.ASN1OctetString;
import org.bouncycastle.asn1.DEROctetString;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.GeneralSubtree;
import org.bouncycastle.asn1.x509.NameConstraintValidatorException;
import org.bouncycastle.asn1.x509.NameConstraints;
import org.bouncycastle.asn1.x509.PKIXNameConstraintValidator;
import org.bouncycastle.util.IPAddress;

/**
 * The names for which an authority may vouch. Whoever trusts it then trusts it for the cluster's hosts, and for no
 * other server. Immutable.
 *
 * @param entries host names, domains (which include all names in them), IP addresses, and subnets such as 10.0.1.0/24
 */
public record AuthorityNames(List<String> entries) {
    /** Each node's certificate has these, so that the programs of its own host can reach it. */
    private static final List<String> OF_ANY_HOST = List.of("localhost", "127.0.0.0/8", "::1");

    private static final Pattern DNS_NAME = Pattern.compile("(?![0-9.]+$)[a-z0-9_-]{1,63}(\\.[a-z0-9_-]{1,63}){0,20}");

    /** For a cluster whose nodes all run on one machine. */
    public static final AuthorityNames LOCAL = new AuthorityNames(List.of());

    /** Throws {@link IllegalArgumentException} if an entry has none of the forms. */
    public AuthorityNames {
        entries = Stream.concat(entries.stream(), OF_ANY_HOST.stream())
                .map(entry -> entry.strip().toLowerCase(Locale.ROOT).replaceFirst("^\\*?\\.", ""))
                .distinct()
                .toList();
        entries.forEach(AuthorityNames::subtree);
    }

    /** Returns the value of the certificate's extension. */
    NameConstraints constraints() {
        return new NameConstraints(entries.stream().map(AuthorityNames::subtree).toArray(GeneralSubtree[]::new), null);
    }

    static Optional<NameConstraints> constraintsOf(X509Certificate authority) {
        return Optional.ofNullable(authority.getExtensionValue(Extension.nameConstraints.getId()))
                .map(value -> NameConstraints.getInstance(
                        ASN1OctetString.getInstance(value).getOctets()));
    }

    private static GeneralSubtree subtree(String entry) {
        if (IPAddress.isValid(entry)) {
            return subtree(entry + (IPAddress.isValidIPv4(entry) ? "/32" : "/128"));
        } else if (IPAddress.isValidWithNetMask(entry)) {
            byte[] subnet = ASN1OctetString.getInstance(new GeneralName(GeneralName.iPAddress, entry).getName())
                    .getOctets();
            // An interface gives its own address with the length of the prefix, and Windows wants the rest to be zero.
            int half = subnet.length / 2;
            for (int i = 0; i < half; i++) {
                subnet[i] &= subnet[half + i];
            }
            return new GeneralSubtree(new GeneralName(GeneralName.iPAddress, new DEROctetString(subnet)));
        } else if (DNS_NAME.matcher(entry).matches()) {
            return new GeneralSubtree(new GeneralName(GeneralName.dNSName, entry));
        }
        throw new IllegalArgumentException(
                "'" + entry + "' (expected: a host name, a domain, an IP address, or a subnet such as 10.0.1.0/24)");
    }

    /** Returns whether an authority may vouch for a host's name or address. One without limits may for all. */
    public static boolean covers(X509Certificate authority, String host) {
        GeneralSubtree[] permitted = constraintsOf(authority)
                .map(NameConstraints::getPermittedSubtrees)
                .orElse(null);
        if (permitted == null) {
            return true;
        }
        PKIXNameConstraintValidator limits = new PKIXNameConstraintValidator();
        limits.intersectPermittedSubtree(permitted);
        try {
            limits.checkPermitted(nameOf(host));
            return true;
        } catch (NameConstraintValidatorException e) {
            return false;
        }
    }

    /** Returns whether a certificate lacks one of these names and addresses, although its issuer may vouch for it. */
    static boolean lacksAny(CertifiedKey key, List<String> hosts) {
        X509Certificate issuer = key.chain().getLast();
        byte[] extension = key.certificate().getExtensionValue(Extension.subjectAlternativeName.getId());
        List<GeneralName> present = extension == null
                ? List.of()
                : List.of(GeneralNames.getInstance(
                                ASN1OctetString.getInstance(extension).getOctets())
                        .getNames());
        return hosts.stream().anyMatch(host -> covers(issuer, host) && !present.contains(nameOf(host)));
    }

    static GeneralName nameOf(String host) {
        return new GeneralName(IPAddress.isValid(host) ? GeneralName.iPAddress : GeneralName.dNSName, host);
    }
}
