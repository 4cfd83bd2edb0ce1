package io.drover.tls;

import io.drover.platform.files.SharedFiles;
import io.drover.platform.files.SmallFiles;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The certificates that a cluster has issued or revoked, by serial number, and the logins to its page. Agents merge their ledgers in any order with
 * the same result, so a revocation needs no quorum and survives the loss of all records. Immutable.
 */
public final class CertificateLedger {
    public static final CertificateLedger EMPTY = new CertificateLedger(new TreeMap<>());

    /** Nothing more is issued to people once the ledger is this long. */
    public static final int LINES_MAX = 10_000;

    /** What the name of a host's own administrator begins with; the node's name follows. */
    static final String HOSTS_ADMINISTRATOR = "admin@";

    /** An expired certificate stays listed for a while, because another node's clock may be behind. */
    private static final Duration KEPT = Duration.ofDays(90);

    /** No connection outlives a login, so its line can go soon. No link lasts longer than this either. */
    private static final Duration LOGIN_KEPT = Duration.ofHours(1);

    /** What the role of a login begins with. */
    private static final String LOGIN = "login:";

    /** The role in the line of an authority that was replaced. */
    private static final String REPLACED_AUTHORITY = "authority";

    private static final int SERIAL_DIGITS_MAX = 40;

    /** So many digits of a login's serial number come from its secret. The others may stand for a certificate. */
    private static final int SECRET_DIGITS = 28;

    /** Stands for the secret in a line that ends all links and logins of a name. */
    private static final String NO_SECRET = "0".repeat(SECRET_DIGITS);

    private static final Pattern LINE = Pattern.compile("([0-9a-f]{1,40}) (valid|revoked) (\\S+) (\\S+) (.+)");

    /** Of two lines for one certificate, the greater wins. */
    private static final Comparator<Line> PRECEDENCE =
            Comparator.comparing(Line::isRevoked).thenComparing(Line::toString);

    private final SortedMap<String, Line> lines;
    private volatile String digest = "";
    private volatile @Nullable Set<String> revokedMarks;

    private CertificateLedger(SortedMap<String, Line> lines) {
        this.lines = Collections.unmodifiableSortedMap(lines);
    }

    public SortedMap<String, Line> lines() {
        return lines;
    }

    /**
     * One certificate or login.
     *
     * @param serial lower-case hexadecimal without leading zeros; of a login, digests of its secret and of the
     *     certificate that asked for it, because earlier versions refuse a line with more fields
     */
    public record Line(String serial, boolean isRevoked, Instant expires, String role, String name) {
        public static Line of(X509Certificate certificate, CertificateSubject subject) {
            return new Line(
                    serialOf(certificate),
                    false,
                    certificate.getNotAfter().toInstant(),
                    subject.role().toString(),
                    subject.name());
        }

        /**
         * Returns the line of a login, which does not give its secret away.
         *
         * @param askedWith the certificate whose revocation ends it
         */
        public static Line ofLogin(
                String secret, Optional<X509Certificate> askedWith, String name, AccessRole role, Instant expires) {
            String digest = digestOf(secret);
            String serial = askedWith
                    .map(certificate -> digest.substring(0, SECRET_DIGITS) + markOf(serialOf(certificate)))
                    .orElse(digest);
            return new Line(serial, false, expires, LOGIN + role, name);
        }

        /**
         * Returns a line that tells all hosts to end the links and logins of a name that only they know of. Earlier
         * versions take it for a login that has ended.
         */
        public static Line lockingOut(String name, Instant now) {
            return new Line(NO_SECRET + markOf(name + now), true, now, LOGIN + AccessRole.VIEWER, name);
        }

        /** Returns the role of a login; empty for a certificate. */
        public Optional<AccessRole> loginRole() {
            return role.startsWith(LOGIN) ? AccessRole.named(role.substring(LOGIN.length())) : Optional.empty();
        }

        /** Returns whether it is the certificate of a person or a program. */
        public boolean isOfClient() {
            return AccessRole.named(role).isPresent() && !isOfNode();
        }

        /** Returns whether it is that of a host's administrator, which the host renews. */
        public boolean isOfHostsAdministrator() {
            return name.startsWith(HOSTS_ADMINISTRATOR);
        }

        /** Returns whether it can be stored. Another PKI may use any name and serial number. */
        public boolean isWellFormed() {
            return LINE.matcher(toString()).matches();
        }

        /**
         * Returns a line that says, until the given time, that this certificate is still in use. Earlier versions take it
         * for a login that has ended.
         */
        public Line stillUsed(Instant until) {
            return new Line(digestOf("used " + serial), true, until, LOGIN + role, name);
        }

        private boolean isOfNode() {
            return role.equals(AccessRole.AGENT.toString());
        }

        public Line revoked() {
            return new Line(serial, true, expires, role, name);
        }

        @Override
        public String toString() {
            return serial + (isRevoked ? " revoked " : " valid ") + expires + " " + role + " " + name;
        }
    }

    public static String serialOf(X509Certificate certificate) {
        return certificate.getSerialNumber().abs().toString(16);
    }

    private static String digestOf(String text) {
        return HexFormat.of().formatHex(Sha256.digest(text.getBytes(StandardCharsets.UTF_8)), 0, SERIAL_DIGITS_MAX / 2);
    }

    private static String markOf(String serial) {
        return digestOf(serial).substring(SECRET_DIGITS);
    }

    /** Returns the line of the login with this secret, even if it has ended. */
    public Optional<Line> login(String secret) {
        String start = digestOf(secret).substring(0, SECRET_DIGITS);
        return lines.subMap(start, start + Character.MAX_VALUE).values().stream()
                .filter(line -> line.loginRole().isPresent())
                .findFirst();
    }

    /** Returns whether a login is revoked, or the certificate that asked for it. */
    public boolean hasEnded(Line login) {
        return login.isRevoked()
                || (login.serial().length() > SECRET_DIGITS
                        && revokedMarks().contains(login.serial().substring(SECRET_DIGITS)));
    }

    private Set<String> revokedMarks() {
        Set<String> marks = revokedMarks;
        if (marks == null) {
            marks = lines.values().stream()
                    .filter(line -> line.isRevoked() && line.loginRole().isEmpty())
                    .map(line -> markOf(line.serial()))
                    .collect(Collectors.toUnmodifiableSet());
            revokedMarks = marks;
        }
        return marks;
    }

    /** Returns the serial numbers of the lines that have locked a name out. One's own logout is none of them. */
    public Set<String> lockOutsOf(String name) {
        return lines.values().stream()
                .filter(line -> line.isRevoked() && line.name().equalsIgnoreCase(name))
                .filter(line -> line.loginRole().isEmpty() || line.serial().startsWith(NO_SECRET))
                .map(Line::serial)
                .collect(Collectors.toUnmodifiableSet());
    }

    /** Reads a file; a missing one is empty. A damaged one fails, because it may hide a revocation. */
    public static CertificateLedger read(Path file) throws IOException {
        try {
            return parse(SharedFiles.retrying(() -> SmallFiles.text(file)));
        } catch (NoSuchFileException e) {
            return EMPTY;
        } catch (IllegalArgumentException | CharacterCodingException e) {
            throw new IOException(file + " is damaged; copy it from another node (" + e.getMessage() + ")", e);
        }
    }

    /**
     * Parses the text of {@link #format}.
     *
     * @throws IllegalArgumentException if a line is malformed
     */
    public static CertificateLedger parse(String text) {
        return EMPTY.with(text.lines()
                .filter(line -> !line.isBlank())
                .map(CertificateLedger::parseLine)
                .toList());
    }

    private static Line parseLine(String text) {
        Matcher line = LINE.matcher(text);
        if (!line.matches()) {
            throw new IllegalArgumentException("expected: SERIAL valid|revoked EXPIRY ROLE NAME");
        }
        try {
            return new Line(
                    line.group(1),
                    line.group(2).equals("revoked"),
                    Instant.parse(line.group(3)),
                    line.group(4),
                    line.group(5));
        } catch (DateTimeException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    public String format() {
        return lines.values().stream().map(line -> line + "\n").collect(Collectors.joining());
    }

    /** Returns a short text that differs whenever the ledgers do. Only the first call computes it. */
    public String digest() {
        if (digest.isEmpty()) {
            digest = Sha256.of(format().getBytes(StandardCharsets.UTF_8));
        }
        return digest;
    }

    /** Adds lines. A revocation is never undone. */
    public CertificateLedger with(Collection<Line> more) {
        SortedMap<String, Line> all = new TreeMap<>(lines);
        more.forEach(line -> all.merge(line.serial(), line, BinaryOperator.maxBy(PRECEDENCE)));
        return new CertificateLedger(all);
    }

    /** Drops the certificates of people that expired long ago. Those of nodes can still renew leases, and say who is shut out. */
    public CertificateLedger pruned(Instant now) {
        return EMPTY.with(lines.values().stream()
                .filter(line ->
                        line.expires().isAfter(now.minus(line.loginRole().isPresent() ? LOGIN_KEPT : KEPT))
                                || line.isOfNode())
                .toList());
    }

    /**
     * Returns the revocations of an authority, of its certificates and of all logins. A node's latest known certificate is
     * spared: revoking it would shut out the new one too, if this ledger does not have that yet.
     */
    List<Line> replacing(CertificateAuthority old, CertificateAuthority next) {
        Map<String, Instant> renewed = lines.values().stream()
                .filter(line -> line.isOfNode() && next.hasIssued(line))
                .collect(Collectors.toMap(
                        Line::name, Line::expires, BinaryOperator.maxBy(Comparator.<Instant>naturalOrder())));
        return Stream.concat(
                        Stream.of(
                                new Line(old.serial(), true, old.root().expires(), REPLACED_AUTHORITY, "replaced CA")),
                        lines.values().stream()
                                .filter(line -> !next.hasIssued(line))
                                .filter(line -> !line.isOfNode()
                                        || !line.expires().isAfter(renewed.getOrDefault(line.name(), Instant.MIN)))
                                .map(Line::revoked))
                .toList();
    }

    /** Returns whether an authority was replaced, and no certificate of the node is from one of those that are trusted now. */
    public boolean hasMissedReplacement(String node, List<X509Certificate> trusted) {
        return lines.values().stream().anyMatch(line -> line.role().equals(REPLACED_AUTHORITY))
                && lines.values().stream()
                        .filter(line -> line.isOfNode() && line.name().equals(node))
                        .noneMatch(
                                line -> trusted.stream().anyMatch(root -> CertificateAuthority.hasIssued(root, line)));
    }

    public boolean isRevoked(X509Certificate certificate) {
        Line line = lines.get(serialOf(certificate));
        return line != null && line.isRevoked();
    }

    /**
     * Returns whether a node has issued this certificate to itself or its host's administrator after it was shut out. A
     * node that was off at the time does not know that.
     */
    public boolean isOfRevokedNode(X509Certificate certificate) throws CertificateException {
        if (lines.containsKey(serialOf(certificate))) {
            return false;
        }
        CertificateSubject holder = CertificateSubject.of(certificate);
        boolean isSelfIssued =
                holder.role() == AccessRole.AGENT || holder.name().startsWith(HOSTS_ADMINISTRATOR);
        return isSelfIssued
                && shutOutUntil(holder.name().replaceFirst("^" + HOSTS_ADMINISTRATOR, ""))
                        .isPresent();
    }

    /** Returns the line that lets a new host take the name of a node that was shut out; empty if none was. */
    public Optional<Line> readmitting(String node) {
        return shutOutUntil(node)
                .map(expiry -> expiry.plusSeconds(1))
                .map(expiry -> new Line(
                        "%x%08x".formatted(expiry.getEpochSecond(), node.hashCode()),
                        false,
                        expiry,
                        AccessRole.AGENT.toString(),
                        node));
    }

    /** Returns the nodes that have or had a certificate. */
    public List<String> nodes() {
        return lines.values().stream()
                .filter(Line::isOfNode)
                .map(Line::name)
                .distinct()
                .toList();
    }

    /** Returns those of a host's agent and its administrator, in that order, who have a certificate that is not revoked. */
    public List<String> holdersOn(String node) {
        return Stream.of(
                        Map.entry(node, AccessRole.AGENT),
                        Map.entry(HOSTS_ADMINISTRATOR + node, AccessRole.ADMINISTRATOR))
                .filter(holder -> lines.values().stream()
                        .anyMatch(line -> !line.isRevoked()
                                && line.name().equals(holder.getKey())
                                && line.role().equals(holder.getValue().toString())))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Returns when a node's latest certificate expires, if that one is revoked. */
    private Optional<Instant> shutOutUntil(String node) {
        return lines.values().stream()
                .filter(line -> line.isOfNode() && line.name().equals(node))
                .max(Comparator.comparing(Line::expires).thenComparing(line -> !line.isRevoked()))
                .filter(Line::isRevoked)
                .map(Line::expires);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof CertificateLedger ledger && lines.equals(ledger.lines);
    }

    @Override
    public int hashCode() {
        return lines.hashCode();
    }
}
