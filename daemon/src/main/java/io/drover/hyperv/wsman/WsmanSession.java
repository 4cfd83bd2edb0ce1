package io.drover.hyperv.wsman;

import io.drover.hyperv.wsman.CimException.Kind;
import io.drover.platform.polling.Deadline;
import io.drover.platform.polling.MonotonicClock;
import io.drover.platform.remote.RemoteText;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * A thread-safe WS-Management session. It keeps a few connections to one host and connects lazily, so it can be created
 * while the host is unreachable.
 */
public final class WsmanSession implements CimSession {
    private static final Duration ASK_FOR_TICKET_EVERY = Duration.ofSeconds(5);

    private final WsmanSettings settings;
    private final Envelopes envelopes;
    private final Answers answers;
    private final Prover prover;
    private final Consumer<? super WsmanExchange> listener;

    WsmanSession(WsmanSettings settings, Prover prover, Consumer<? super WsmanExchange> listener) {
        this(settings, prover, localLogin(settings, SecurityLibrary::ofSystem), ASK_FOR_TICKET_EVERY, listener);
    }

    WsmanSession(
            WsmanSettings settings,
            Prover prover,
            Optional<HttpExchanges> local,
            Duration askEvery,
            Consumer<? super WsmanExchange> listener) {
        this(settings, prover, new HostLogins(new HttpExchanges(settings, prover), local, askEvery), listener);
    }

    WsmanSession(WsmanSettings settings, Prover prover, Answers answers, Consumer<? super WsmanExchange> listener) {
        this.listener = listener;
        this.settings = settings;
        this.prover = prover;
        this.envelopes = new Envelopes(settings.endpoint().toString(), settings.limits());
        this.answers = answers;
    }

    /** Returns the way to log in while Kerberos gives no ticket, if there is one. */
    static Optional<HttpExchanges> localLogin(WsmanSettings settings, Supplier<Optional<SecurityLibrary>> sspi) {
        if (settings.isSealed() || !(settings.authentication() instanceof WsmanAuthentication.Kerberos kerberos)) {
            return Optional.empty();
        } else if (kerberos.localCertificate().isPresent()) {
            WsmanSettings local = new WsmanSettings(
                    settings.endpoint(),
                    new WsmanAuthentication.ClientCertificate(),
                    kerberos.localCertificate(),
                    false,
                    settings.limits(),
                    settings.isOwnHost());
            return Optional.of(new HttpExchanges(local, Prover.of(local)));
        } else if (!settings.isOwnHost()) {
            return Optional.empty();
        }
        return sspi.get()
                .map(library -> new HttpExchanges(
                        settings, new OwnHostProver(library, settings.endpoint().getHost())));
    }

    /** Creates a session without sending anything. */
    public static WsmanSession of(WsmanSettings settings) {
        return of(settings, exchange -> {});
    }

    /**
     * Creates a session that reports its traffic. Nothing is sent yet.
     *
     * @param listener receives each exchange that got a response, including faults, on the calling thread
     */
    public static WsmanSession of(WsmanSettings settings, Consumer<? super WsmanExchange> listener) {
        return new WsmanSession(settings, Prover.of(settings), listener);
    }

    /**
     * Returns the schemes with which a host lets callers log in, such as {@code Negotiate}. Sends no credentials.
     *
     * @throws CimException if no WinRM answers there
     */
    public static List<String> schemesOf(WsmanSettings settings, Duration within) {
        try (HttpExchanges host = new HttpExchanges(settings, Prover.of(settings))) {
            return host.schemes(deadline(within));
        }
    }

    /** Creates a session that answers from a host's recorded exchanges, and contacts nobody. */
    public static WsmanSession replaying(List<WsmanExchange> exchanges) {
        WsmanSettings settings = new WsmanSettings(
                URI.create("https://recording" + WsmanSettings.PATH),
                new WsmanAuthentication.Basic("", () -> new char[0]),
                Optional.empty(),
                false,
                WsmanLimits.USUAL);
        return new WsmanSession(settings, Prover.of(settings), new RecordedAnswers(exchanges), exchange -> {});
    }

    @Override
    public CimInstance get(CimReference target, Duration within) {
        Deadline deadline = deadline(within);
        XmlElement instance = call(envelopes.get(target, deadline), true, deadline);
        return InstanceXml.instance(instance, target.cimClass().namespace());
    }

    @Override
    public void enumerate(CimQuery query, Duration within, Consumer<? super CimInstance> each) {
        new CimEnumeration(this, envelopes, query, deadline(within))
                .run(false, item -> each.accept(InstanceXml.instance(item, query.namespace())));
    }

    @Override
    public List<CimReference> references(CimQuery query, Duration within) {
        List<CimReference> references = new ArrayList<>();
        new CimEnumeration(this, envelopes, query, deadline(within))
                .run(true, item -> references.add(InstanceXml.reference(item)));
        return List.copyOf(references);
    }

    @Override
    public CimResult invoke(CimInvocation invocation, Duration within) {
        Deadline deadline = deadline(within);
        XmlElement output = call(envelopes.invoke(invocation, deadline), false, deadline);
        try {
            if (!output.localName().equalsIgnoreCase(invocation.method() + "_OUTPUT")) {
                throw CimException.protocol(invocation + " is answered with " + RemoteText.of(output.localName())
                        + " (expected: " + invocation.method() + "_OUTPUT)");
            }
            return InstanceXml.result(
                    invocation.method(), output, invocation.target().cimClass().namespace());
        } catch (CimException e) {
            throw e.withOutcomeUnknown();
        }
    }

    @Override
    public CimIdentity identify(Duration within) {
        XmlElement identity = call(envelopes.identify(), true, deadline(within));
        if (!identity.is(WsmanNames.IDENTITY, "IdentifyResponse")) {
            throw CimException.protocol("the server at " + settings.endpoint() + " answered with "
                    + RemoteText.of(identity.localName()) + " (expected: IdentifyResponse)");
        }
        return new CimIdentity(
                identityText(identity, "ProductVendor"),
                identityText(identity, "ProductVersion"),
                identityText(identity, "ProtocolVersion"));
    }

    private static Deadline deadline(Duration within) {
        if (!within.isPositive()) {
            throw new IllegalArgumentException("time for a call " + within + " (expected: > PT0S)");
        }
        return MonotonicClock.SYSTEM.in(within);
    }

    private static String identityText(XmlElement identity, String name) {
        return identity.child(WsmanNames.IDENTITY, name)
                .map(each -> RemoteText.of(each.text()))
                .orElse("");
    }

    /** Sends a request and returns the single element in the response body. */
    XmlElement call(Envelopes.Request request, boolean repeatable, Deadline deadline) {
        long begun = MonotonicClock.SYSTEM.nanos();
        HttpExchanges.Answer answer = answers.send(request, repeatable, deadline);
        listener.accept(new WsmanExchange(
                request.what(),
                request.document(),
                answer.status(),
                new String(answer.body(), StandardCharsets.UTF_8),
                MonotonicClock.SYSTEM.since(begun)));
        refusal(answer.status(), request.what() + " at " + settings.endpoint(), settings)
                .ifPresent(refusal -> {
                    throw refusal;
                });
        try {
            return content(answer, request);
        } catch (CimException e) {
            throw e.kind() == Kind.PROTOCOL ? e.withOutcomeUnknown() : e;
        }
    }

    /** Detects a rejection by the front-end web server, which has not passed the request on. */
    static Optional<CimException> refusal(int status, String subject, WsmanSettings settings) {
        String what = subject + ": HTTP " + status;
        return switch (status) {
            case 401 ->
                Optional.of(CimException.of(Kind.UNAUTHORIZED, what)
                        .remedy(wantedLogin(settings))
                        .build());
            case 403 ->
                Optional.of(CimException.of(Kind.ACCESS_DENIED, what)
                        .remedy("expected: a certificate or an account that the host's WinRM takes")
                        .build());
            case 404 ->
                Optional.of(CimException.of(Kind.PROTOCOL, what)
                        .remedy("expected: WinRM at the path " + WsmanSettings.PATH)
                        .build());
            case 413 ->
                Optional.of(CimException.of(Kind.ENCODING_LIMIT, what)
                        .remedy("expected: a larger MaxEnvelopeSizekb in winrm/config")
                        .build());
            case 503 ->
                Optional.of(CimException.of(Kind.TRANSPORT, what)
                        .remedy("expected: the service WinRM running")
                        .build());
            default -> Optional.empty();
        };
    }

    private XmlElement content(HttpExchanges.Answer answer, Envelopes.Request request) {
        String what = "the answer to " + request.what() + " (HTTP " + answer.status() + ")";
        XmlElement envelope = XmlReader.read(what, answer.body(), settings.limits());
        XmlElement body = envelope.child(WsmanNames.SOAP, "Body")
                .filter(each -> envelope.is(WsmanNames.SOAP, "Envelope"))
                .orElseThrow(() -> CimException.protocol(what + " is not a SOAP 1.2 envelope"));
        Faults.in(body, request.what() + " at " + settings.endpoint()).ifPresent(fault -> {
            throw fault;
        });
        if (answer.status() != 200) {
            throw CimException.protocol(what + " has no fault (expected: HTTP 200, or a fault)");
        }
        checkRelation(envelope, request, what);
        // The response to a Release is empty.
        return body.children().stream().findFirst().orElse(body);
    }

    /** Returns the ID of the request that an answer names. */
    static Optional<String> relatesTo(XmlElement envelope) {
        return envelope.child(WsmanNames.SOAP, "Header")
                .flatMap(each -> each.child(WsmanNames.ADDRESSING, "RelatesTo"))
                .map(each -> each.text().strip());
    }

    private static void checkRelation(XmlElement envelope, Envelopes.Request request, String what) {
        Optional<String> relatesTo = relatesTo(envelope);
        if (relatesTo.isPresent()
                && !request.messageId().isEmpty()
                && !relatesTo.get().equalsIgnoreCase(request.messageId())) {
            throw CimException.protocol(what + " belongs to another request");
        }
    }

    @Override
    public void close() {
        answers.close();
    }

    private static String wantedLogin(WsmanSettings settings) {
        return "expected: "
                + switch (settings.authentication()) {
                    case WsmanAuthentication.Kerberos kerberos ->
                        "an account of the host's domain that may use WinRM; for Kerberos the service HTTP/"
                                + settings.endpoint().getHost() + " at the host's own account"
                                + (settings.isSealed()
                                                || kerberos.ticket() instanceof WsmanAuthentication.Ticket.OfSystem
                                        ? ""
                                        : "; if WinRM's CbtHardeningLevel is Strict, only the account of a Windows process can log in");
                    case WsmanAuthentication.Negotiate negotiate ->
                        negotiate.account().isEmpty()
                                ? "an administrator's process that runs as administrator"
                                : "the name and password of an administrator; a local one other than the built-in needs"
                                        + " LocalAccountTokenFilterPolicy";
                    case WsmanAuthentication.Basic _ ->
                        "the name and password of a local account, and a WinRM that allows Basic";
                    case WsmanAuthentication.ClientCertificate _ -> "a certificate that the host maps to an account";
                };
    }

    @Override
    public Optional<X509Certificate> certificate() {
        return answers.certificate();
    }

    @Override
    public Optional<String> kerberosOutage() {
        return answers.kerberosOutage();
    }

    @Override
    public Optional<Instant> unrenewedTicketEnd() {
        return prover.unrenewedTicketEnd();
    }
}
