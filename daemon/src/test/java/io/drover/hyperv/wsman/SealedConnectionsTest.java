package io.drover.hyperv.wsman;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.sun.jna.Native;
import com.sun.jna.Pointer;
import com.sun.jna.Structure;
import com.sun.jna.platform.win32.Sspi;
import com.sun.jna.platform.win32.SspiUtil.ManagedSecBufferDesc;
import com.sun.jna.ptr.IntByReference;
import com.sun.net.httpserver.HttpExchange;
import io.drover.hyperv.wsman.CimException.Kind;
import io.drover.hyperv.wsman.WsmanAuthentication.Negotiate;
import io.drover.platform.polling.Deadline;
import io.drover.platform.polling.MonotonicClock;
import io.drover.platform.polling.SkippingClock;
import java.io.IOException;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The rules for logins and answers over HTTP, with a stand-in for SSPI whose cipher writes a text backwards. The real
 * ciphers are in the simulator's {@code EncryptedWinRmTest}.
 */
class SealedConnectionsTest {
    private static final Duration LONG = Duration.ofSeconds(30);
    private static final String SIGNATURE = "sixteen bytes...";
    private static final String END = "--Encrypted Boundary--\r\n";

    private final ScriptedHost host = ScriptedHost.overHttp();
    private final Windows windows = new Windows();
    private final SkippingClock clock = new SkippingClock();

    /** The ports of the connections that have logged in. */
    private final Set<Integer> known = ConcurrentHashMap.newKeySet();

    private final List<String> logins = new CopyOnWriteArrayList<>();
    private final List<String> decrypted = new CopyOnWriteArrayList<>();
    private volatile ScriptedHost.Answer reply = (exchange, request) -> sealed(exchange, 200, answer(request));
    private volatile UnaryOperator<String> onTheWay = UnaryOperator.identity();

    SealedConnectionsTest() throws IOException {
        IntStream.range(0, 30).forEach(i -> host.then(this::serve));
    }

    @AfterEach
    void nothingWasClearAndNothingIsLeft() {
        host.close();
        assertThat(host.requests).noneMatch(body -> body.contains("Envelope"));
        assertThat(windows.handles).hasValue(0);
    }

    /** Logs in with two steps, as NTLM does, and then knows the caller by its connection. */
    private void serve(HttpExchange exchange, String body) throws IOException {
        String header = exchange.getRequestHeaders().getFirst("Authorization");
        int port = exchange.getRemoteAddress().getPort();
        if (header == null && known.contains(port)) {
            String request =
                    backwards(body.substring(body.indexOf(SIGNATURE) + SIGNATURE.length(), body.lastIndexOf(END)));
            decrypted.add(request);
            reply.give(exchange, request);
            return;
        }
        String token =
                header == null ? "" : new String(Base64.getDecoder().decode(header.split(" ", 2)[1]), ISO_8859_1);
        if (token.equals("hello")) {
            exchange.getResponseHeaders().add("WWW-Authenticate", "Negotiate Y2hhbGxlbmdl");
        } else if (!token.isEmpty()) {
            logins.add(token);
        }
        if (token.endsWith("|secret")) {
            known.add(port);
        }
        ScriptedHost.respond(exchange, known.contains(port) ? 200 : 401, "");
    }

    private static String backwards(String text) {
        return new StringBuilder(text).reverse().toString();
    }

    private static String answer(String request) {
        return Soap.envelope(request, "<done/>");
    }

    private void sealed(HttpExchange exchange, int status, String document) throws IOException {
        byte[] body = onTheWay.apply(
                        "--Encrypted Boundary\r\n\tContent-Type: application/HTTP-SPNEGO-session-encrypted\r\n"
                                + "\tOriginalContent: type=application/soap+xml;charset=UTF-8;Length="
                                + document.length()
                                + "\r\n--Encrypted Boundary\r\n\tContent-Type: application/octet-stream\r\n\20\0\0\0"
                                + SIGNATURE
                                + backwards(document) + END)
                .getBytes(ISO_8859_1);
        exchange.getResponseHeaders().set("Content-Type", SealedBodies.CONTENT_TYPE);
        exchange.sendResponseHeaders(status, body.length);
        exchange.getResponseBody().write(body);
    }

    private HttpExchanges connect(String user, String password) {
        Negotiate login = new Negotiate(Optional.of(new Negotiate.Account(user, password)));
        WsmanSettings settings =
                new WsmanSettings(host.endpoint("127.0.0.1"), login, Optional.empty(), false, WsmanLimits.USUAL);
        return new HttpExchanges(settings, Prover.of(settings, () -> Optional.of(windows)), clock);
    }

    private HttpExchanges connect() {
        return connect("admin", "secret");
    }

    private static HttpExchanges.Answer send(HttpExchanges exchanges, boolean isRead) {
        String id = "uuid:" + UUID.randomUUID();
        Deadline deadline = MonotonicClock.SYSTEM.in(LONG);
        String document = "<s:Envelope><a:MessageID>" + id + "</a:MessageID></s:Envelope>";
        return exchanges.send(new Envelopes.Request("asking", id, document), isRead, deadline, deadline);
    }

    private CimException refusal() {
        try (HttpExchanges exchanges = connect()) {
            return catchThrowableOfType(CimException.class, () -> send(exchanges, false));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "HV1\\Administrator, HV1|Administrator",
        ".\\Administrator, |Administrator",
        "Administrator, |Administrator",
        "anna@corp.example, |anna@corp.example"
    })
    void oneLoginServesAConnection(String user, String ofWindows) {
        try (HttpExchanges exchanges = connect(user, "secret")) {
            send(exchanges, false);
            assertThat(send(exchanges, false).body()).asString(ISO_8859_1).contains("<done/>");
        }
        assertThat(logins).containsExactly(ofWindows + "|secret");
        assertThat(decrypted).hasSize(2).allMatch(request -> request.startsWith("<s:Envelope>"));
    }

    @Test
    void aMethodAfterAnIdleMinuteLogsInAnew() {
        try (HttpExchanges exchanges = connect()) {
            send(exchanges, false);
            clock.sleep(Duration.ofMinutes(1));
            known.clear();

            assertThat(send(exchanges, false).status()).isEqualTo(200);
        }
        assertThat(logins).hasSize(2);
    }

    @Test
    void afterAClearRefusalOnlyAReadIsRepeated() {
        try (HttpExchanges exchanges = connect()) {
            send(exchanges, true);
            known.clear();
            assertThat(send(exchanges, true).status()).isEqualTo(200);

            reply = (exchange, request) -> ScriptedHost.respond(exchange, 401, "");
            assertThatExceptionOfType(CimException.class)
                    .isThrownBy(() -> send(exchanges, false))
                    .matches(CimException::isOutcomeUnknown);
        }
        assertThat(decrypted).hasSize(3);
    }

    @Test
    void aWrongPasswordIsSentOnce() {
        try (HttpExchanges exchanges = connect("admin", "typo")) {
            for (int i = 0; i < 3; i++) {
                assertThatExceptionOfType(CimException.class)
                        .isThrownBy(() -> send(exchanges, true))
                        .matches(e -> e.kind() == Kind.UNAUTHORIZED && !e.isOutcomeUnknown())
                        .withMessageNotContaining("typo");
            }
        }
        assertThat(logins).containsExactly("|admin|typo");
    }

    @ParameterizedTest
    @ValueSource(ints = {200, 403, 500, 503})
    void aClearAnswerProvesNothing(int status) {
        reply = (exchange, request) -> ScriptedHost.respond(exchange, status, answer(request));

        assertThat(refusal()).hasMessageContaining("not encrypted").matches(CimException::isOutcomeUnknown);
    }

    @Test
    void aChangedStatusDoesNotMakeAnAnswerARefusal() {
        reply = (exchange, request) -> sealed(exchange, 503, answer(request));

        try (HttpExchanges exchanges = connect()) {
            assertThat(send(exchanges, false).status()).isEqualTo(500);
        }
    }

    @Test
    void aFaultMustNameItsRequestToo() {
        reply = (exchange, request) -> sealed(exchange, 500, Soap.envelope("", "<s:Fault/>"));

        assertThat(refusal()).hasMessageContaining("it names no request").matches(CimException::isOutcomeUnknown);
    }

    @ParameterizedTest
    @CsvSource({
        "sixteen, SIXTEEN, it was changed on its way",
        "Length=, Length=1, announces",
        "Boundary--, Boundary, malformed",
        "octet-stream, text, malformed",
        "\\x10, ÿÿÿÿ, malformed",
        "(?s)\\x10.*, --Encrypted Boundary--, malformed"
    })
    void aDamagedAnswerIsRefused(String pattern, String replacement, String reason) {
        onTheWay = body -> body.replaceFirst(pattern, replacement);

        assertThat(refusal()).hasMessageContaining(reason).matches(CimException::isOutcomeUnknown);
    }

    @Test
    void anAnswerMayLackTabsAndContainABoundary() {
        onTheWay = body -> body.replace("\t", "").replace("SPNEGO", "Kerberos").stripTrailing();
        String boundary = backwards("--Encrypted Boundary--");
        reply = (exchange, request) -> sealed(exchange, 200, Soap.envelope(request, "<done>" + boundary + "</done>"));

        try (HttpExchanges exchanges = connect()) {
            assertThat(send(exchanges, false).body()).asString(ISO_8859_1).contains(boundary);
        }
    }

    @Test
    void aLoginThatOnlySignsSendsNothing() {
        windows.cipher = UnaryOperator.identity();

        assertThat(refusal()).hasMessageContaining("no key for encryption").matches(e -> !e.isOutcomeUnknown());
    }

    /** SSPI, whose tokens are texts. */
    private static final class Windows implements SecurityLibrary {
        private static final int CONTINUE_NEEDED = 0x00090312;
        private static final int MESSAGE_ALTERED = 0x8009030F;

        final AtomicInteger handles = new AtomicInteger();
        volatile UnaryOperator<String> cipher = SealedConnectionsTest::backwards;
        private volatile String account = "";

        @Override
        public int AcquireCredentialsHandle(
                String principal,
                String securityPackage,
                int use,
                Pointer logonId,
                Pointer authData,
                Pointer getKey,
                Pointer getKeyArgument,
                Sspi.CredHandle credentials,
                Sspi.TimeStamp expiry) {
            assertThat(securityPackage).isEqualTo("Negotiate");
            account = field(authData, 1) + "|" + field(authData, 0) + "|" + field(authData, 2);
            handles.incrementAndGet();
            return 0;
        }

        /** SEC_WINNT_AUTH_IDENTITY has the user, the domain and the password, each as a pointer and a length. */
        private static String field(Pointer identity, int index) {
            long at = 2L * index * Native.POINTER_SIZE;
            return identity.getPointer(at).getWideString(0).substring(0, identity.getInt(at + Native.POINTER_SIZE));
        }

        @Override
        public int InitializeSecurityContext(
                Sspi.CredHandle credentials,
                Sspi.CtxtHandle earlier,
                String target,
                int requirements,
                int reserved,
                int representation,
                Sspi.SecBufferDesc input,
                int alsoReserved,
                Sspi.CtxtHandle newContext,
                Sspi.SecBufferDesc output,
                IntByReference attributes,
                Sspi.TimeStamp expiry) {
            assertThat(requirements & Sspi.ISC_REQ_CONFIDENTIALITY).isNotZero();
            if (earlier == null) {
                newContext.dwLower = new Pointer(handles.incrementAndGet());
                write(output, 0, "hello");
                return CONTINUE_NEEDED;
            }
            assertThat(read(input, 0)).isEqualTo("challenge");
            write(output, 0, account);
            return 0;
        }

        @Override
        public int QueryContextAttributes(Sspi.CtxtHandle context, int attribute, Structure value) {
            // Kerberos too announces more than it uses.
            ((Sspi.SecPkgContext_Sizes) value).cbSecurityTrailer = 2 * SIGNATURE.length();
            return 0;
        }

        @Override
        public int EncryptMessage(Sspi.CtxtHandle context, int protection, Sspi.SecBufferDesc message, int number) {
            write(message, 0, SIGNATURE);
            write(message, 1, cipher.apply(read(message, 1)));
            return 0;
        }

        @Override
        public int DecryptMessage(
                Sspi.CtxtHandle context, Sspi.SecBufferDesc message, int number, IntByReference protection) {
            write(message, 1, cipher.apply(read(message, 1)));
            return read(message, 0).equals(SIGNATURE) ? 0 : MESSAGE_ALTERED;
        }

        private static String read(Sspi.SecBufferDesc buffers, int index) {
            return new String(((ManagedSecBufferDesc) buffers).getBuffer(index).getBytes(), ISO_8859_1);
        }

        private static void write(Sspi.SecBufferDesc buffers, int index, String text) {
            Sspi.SecBuffer buffer = ((ManagedSecBufferDesc) buffers).getBuffer(index);
            buffer.cbBuffer = text.length();
            buffer.pvBuffer.write(0, text.getBytes(ISO_8859_1), 0, text.length());
        }

        @Override
        public int DeleteSecurityContext(Sspi.CtxtHandle context) {
            handles.decrementAndGet();
            return 0;
        }

        @Override
        public int FreeCredentialsHandle(Sspi.CredHandle credentials) {
            handles.decrementAndGet();
            return 0;
        }
    }
}
