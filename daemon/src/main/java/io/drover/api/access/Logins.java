package io.drover.api.access;

import io.drover.model.event.EventKind;
import io.drover.model.event.Reason;
import io.drover.model.event.Severity;
import io.drover.model.problem.ErrorKind;
import io.drover.model.problem.RequestError;
import io.drover.model.problem.RequestException;
import io.drover.model.text.DurationText;
import io.drover.tls.CertificateLedger;
import io.drover.tls.CertificateLedger.Line;
import io.drover.tls.NodeCertificates;
import io.drover.tls.TlsKeys;
import java.io.IOException;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.Base64;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Who is logged in to the page. A login is a line of the {@link CertificateLedger}, so it outlives its agent, and
 * ending it on any host ends it on all, even without a quorum. Links are kept in this agent's memory, and stand or fall with the
 * certificate that asked for them, as their logins do. Methods that
 * change something block on the disk. Thread-safe.
 */
public final class Logins {

    /** Keeps one person's script from filling the ledger. */
    private static final int OF_ONE_PERSON_MAX = 100;

    private static final int LINKS_MAX = 1_000;
    private static final int SECRET_BYTES = 32;
    private static final String NO_LOGIN = "you are not logged in";
    private static final Logger LOG = LoggerFactory.getLogger(Logins.class);

    private final NodeCertificates certificates;
    private volatile Optional<Directory> directory;
    private final Duration lifetime;
    private final InstantSource clock;
    private final Consumer<Reason> events;
    private final SecureRandom random = new SecureRandom();
    private final Map<String, Link> links = new HashMap<>();

    /** The logins that began here and last. A host that locks their holder out may not have heard of them yet. */
    private final Map<Line, Admission> begun = new HashMap<>();

    /**
     * The grounds on which somebody may log in.
     *
     * @param askedWith empty for a password
     * @param lockOuts those of the person's name that were known then; a further one ends this
     */
    private record Admission(Person person, Optional<X509Certificate> askedWith, Set<String> lockOuts) {}

    private record Link(Admission admission, Instant expires) {}

    /** Takes how long each login lasts. */
    public Logins(
            NodeCertificates certificates,
            Optional<Directory> directory,
            Duration lifetime,
            InstantSource clock,
            Consumer<Reason> events) {
        this.certificates = certificates;
        this.directory = directory;
        this.lifetime = lifetime;
        this.clock = clock;
        this.events = events;
    }

    public Duration lifetime() {
        return lifetime;
    }

    /** Changes who checks passwords. Logins that have begun last. */
    public void directoryIs(Optional<Directory> next) {
        directory = next;
    }

    public boolean takesPasswords() {
        return directory.isPresent();
    }

    /** Returns the account whose password a name stands for, in one spelling. */
    public static String accountOf(String user) {
        return Directory.accountOf(user).orElse("");
    }

    Instant now() {
        return clock.instant();
    }

    /** Returns the secret of a new link. Throws {@link RequestException} if too many wait already. */
    synchronized String link(Person person, X509Certificate askedWith, Instant expires) {
        links.values().removeIf(link -> !link.expires.isAfter(now()));
        if (links.size() >= LINKS_MAX) {
            throw new RequestException(RequestError.of(
                    ErrorKind.REFUSED,
                    "no link is created",
                    LINKS_MAX + " links wait to be opened",
                    "try again later"));
        }
        String secret = newSecret();
        links.put(secret, new Link(admit(person, Optional.of(askedWith)), expires));
        return secret;
    }

    private Admission admit(Person person, Optional<X509Certificate> askedWith) {
        return new Admission(person, askedWith, certificates.keys().ledger().lockOutsOf(person.name()));
    }

    private boolean stands(Admission admission) {
        TlsKeys keys = certificates.keys();
        return admission.askedWith.map(keys::isStillValid).orElse(true)
                && admission.lockOuts.containsAll(keys.ledger().lockOutsOf(admission.person.name()));
    }

    /**
     * Uses up a link, and returns the secret of the new login.
     *
     * @param address where the browser is
     * @throws RequestException if the link is not valid
     */
    public String byLink(String secret, String address) throws IOException {
        Admission admission = take(secret)
                .orElseThrow(() -> new RequestException(RequestError.of(
                        ErrorKind.REFUSED,
                        NO_LOGIN,
                        "the link was used already, has expired, was revoked, or is incomplete",
                        "get another from 'drover web-ui' on a host")));
        return begin(admission, "with a link, from " + address);
    }

    private synchronized Optional<Admission> take(String secret) {
        return Optional.ofNullable(links.remove(secret))
                .filter(link -> link.expires.isAfter(now()))
                .map(Link::admission)
                .filter(this::stands);
    }

    /** Like {@link #byLink}, for an account of the directory. Blocks on its controllers. */
    public String byPassword(String user, String password, String address) throws IOException {
        Directory asked = directory.orElseThrow(() -> new RequestException(RequestError.of(
                ErrorKind.REFUSED,
                NO_LOGIN,
                "Active Directory logins are not configured on this host",
                "get a link from 'drover web-ui' on a host")));
        try {
            return begin(admit(asked.identify(user, password), Optional.empty()), "from " + address);
        } catch (RequestException e) {
            // Strangers must not fill the events. The name is left out, because people type passwords in its place.
            LOG.info("a login from {} fails: {}", address, e.problem().why());
            throw e;
        }
    }

    private String begin(Admission admission, String how) throws IOException {
        Person person = admission.person;
        Collection<Line> lines = certificates.keys().ledger().lines().values();
        long own = lines.stream()
                .filter(line -> line.name().equals(person.name())
                        && line.loginRole().isPresent()
                        && line.expires().isAfter(now()))
                .count();
        if (own >= OF_ONE_PERSON_MAX || lines.size() >= CertificateLedger.LINES_MAX) {
            throw new RequestException(RequestError.of(
                    ErrorKind.REFUSED,
                    NO_LOGIN,
                    "there have been too many logins in the last " + DurationText.format(lifetime),
                    "try again later; programs use a certificate instead"));
        }
        String secret = newSecret();
        Instant usual = now().plus(lifetime).truncatedTo(ChronoUnit.SECONDS);
        Instant expires = admission
                .askedWith
                .map(certificate -> certificate.getNotAfter().toInstant())
                .filter(usual::isAfter)
                .orElse(usual);
        Line login = Line.ofLogin(secret, admission.askedWith, person.name(), person.role(), expires);
        certificates.merge(List.of(login));
        synchronized (this) {
            begun.keySet().removeIf(line -> !line.expires().isAfter(now()));
            begun.put(login, admission);
        }
        tell(person, "logs in to the web UI as " + person.role() + ", " + how);
        return secret;
    }

    /** Returns whose login has this secret; empty if it has ended, or never was. */
    public Optional<Person> find(String secret) {
        return certificates.keys().ledger().login(secret).filter(this::lasts).map(Logins::personOf);
    }

    /** Ends the login with this secret, if there is one. */
    public void end(String secret) throws IOException {
        Optional<Line> line = certificates.keys().ledger().login(secret).filter(this::lasts);
        if (line.isPresent()) {
            certificates.merge(List.of(line.get().revoked()));
            tell(personOf(line.get()), "logs out of the web UI");
        }
    }

    /** Returns the logins that last, by name. */
    List<Line> all() {
        return certificates.keys().ledger().lines().values().stream()
                .filter(this::lasts)
                .sorted(Comparator.comparing(Line::name).thenComparing(Line::expires))
                .toList();
    }

    /** Ends the logins that began here before this host learnt that their holder is locked out. */
    synchronized void endLockedOut() throws IOException {
        List<Line> ended = begun.entrySet().stream()
                .filter(login -> !stands(login.getValue()))
                .map(Map.Entry::getKey)
                .toList();
        if (!ended.isEmpty()) {
            certificates.merge(ended.stream().map(Line::revoked).toList());
            ended.forEach(begun::remove);
        }
    }

    private boolean lasts(Line line) {
        return line.loginRole().isPresent()
                && !certificates.keys().ledger().hasEnded(line)
                && line.expires().isAfter(now());
    }

    static Person personOf(Line login) {
        return new Person(login.name(), login.loginRole().orElseThrow());
    }

    private void tell(Person person, String what) {
        events.accept(Reason.of(
                        Severity.INFO,
                        EventKind.ACCESS,
                        certificates.keys().subject().name(),
                        person.name() + " " + what)
                .by(person.name()));
    }

    private String newSecret() {
        byte[] secret = new byte[SECRET_BYTES];
        random.nextBytes(secret);
        return Base64.getUrlEncoder().withoutPadding().encodeToString(secret);
    }
}
