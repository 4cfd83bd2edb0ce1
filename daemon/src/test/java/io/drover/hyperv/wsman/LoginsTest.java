package io.drover.hyperv.wsman;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import com.sun.jna.Pointer;
import com.sun.jna.platform.win32.Sspi;
import com.sun.jna.platform.win32.SspiUtil.ManagedSecBufferDesc;
import com.sun.jna.ptr.IntByReference;
import com.sun.net.httpserver.HttpExchange;
import io.drover.hyperv.wsman.CimException.Kind;
import io.drover.hyperv.wsman.WsmanAuthentication.Kerberos;
import io.drover.hyperv.wsman.WsmanAuthentication.Ticket;
import io.drover.tls.SelfSigned;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A host stays reachable for its own agent while no domain controller answers. */
class LoginsTest {
    private static final Duration LONG = Duration.ofSeconds(30);
    private static final int NO_CONTROLLER = 0x80090311;
    private static final String IDENTIFIED = Soap.envelope(
            "",
            "<i:IdentifyResponse xmlns:i=\"" + WsmanNames.IDENTITY
                    + "\"><i:ProductVendor>v</i:ProductVendor></i:IdentifyResponse>");

    private static SelfSigned localhost;

    private final Windows windows = new Windows();

    /** The logins with which the host has run a request. */
    private final List<String> accepted = new CopyOnWriteArrayList<>();

    private final ScriptedHost host = ScriptedHost.overHttps(localhost.having(Optional.empty()), false);
    private volatile boolean allowsNtlm = true;

    LoginsTest() throws Exception {
        IntStream.range(0, 200).forEach(i -> host.then(this::answer));
    }

    @BeforeAll
    static void certificate(@TempDir Path folder) throws Exception {
        localhost = SelfSigned.of(folder, "dns:localhost");
    }

    @AfterEach
    void stop() {
        windows.controller.complete(NO_CONTROLLER);
        host.close();
    }

    /** Like WinRM, this takes the answer to a challenge only on the connection of that challenge. */
    private void answer(HttpExchange exchange, String request) throws IOException {
        String header = exchange.getRequestHeaders().getFirst("Authorization");
        String token = header.equals(WsmanNames.MUTUAL_TLS)
                ? "certificate"
                : new String(
                        Base64.getDecoder().decode(header.substring("Negotiate ".length())), StandardCharsets.UTF_8);
        String challenge = "port " + exchange.getRemoteAddress().getPort();
        if (token.equals("NTLM") && allowsNtlm && request.isEmpty()) {
            exchange.getResponseHeaders()
                    .add(
                            "WWW-Authenticate",
                            "Negotiate "
                                    + Base64.getEncoder().encodeToString(challenge.getBytes(StandardCharsets.UTF_8)));
        } else if (List.of("Kerberos", "certificate", "NTLM bound " + challenge).contains(token)) {
            accepted.add(token.split(" ", -1)[0]);
            ScriptedHost.respond(exchange, 200, IDENTIFIED);
            return;
        }
        ScriptedHost.respond(exchange, 401, "");
    }

    private WsmanSession session(boolean isOwnHost, Optional<SSLContext> certificate) throws Exception {
        Kerberos kerberos = new Kerberos(new Ticket.OfSystem(), false, certificate);
        WsmanSettings settings = new WsmanSettings(
                host.endpoint("localhost"),
                kerberos,
                Optional.of(localhost.trusting()),
                false,
                WsmanLimits.USUAL,
                isOwnHost);
        return new WsmanSession(
                settings,
                new KerberosProver(kerberos, "localhost", false, () -> Optional.of(windows)),
                WsmanSession.localLogin(settings, () -> Optional.of(windows)),
                Duration.ZERO,
                exchange -> {});
    }

    @Test
    void ownHostTakesWindowsLocalLoginUntilTicketsReturn() throws Exception {
        windows.controller.complete(NO_CONTROLLER);
        try (WsmanSession session = session(true, Optional.empty())) {
            session.identify(LONG);
            assertThat(accepted).containsExactly("NTLM");
            await().atMost(LONG).until(() -> session.kerberosOutage().isPresent());
            assertThat(session.kerberosOutage().orElseThrow()).contains("no domain controller answers");

            windows.controller = CompletableFuture.completedFuture(0);
            await().atMost(LONG).pollInterval(Duration.ofMillis(400)).untilAsserted(() -> {
                session.identify(LONG);
                assertThat(accepted).last().isEqualTo("Kerberos");
            });
            assertThat(session.kerberosOutage()).isEmpty();
            await().atMost(LONG).until(() -> windows.handles.get() == 0);
        }
    }

    @Test
    void requestsAtOnceDoNotWaitForASilentControllerOrMixTheirChallenges() throws Exception {
        try (WsmanSession session = session(true, Optional.empty())) {
            List<CompletableFuture<CimIdentity>> calls = IntStream.range(0, 8)
                    .mapToObj(i -> CompletableFuture.supplyAsync(
                            () -> session.identify(LONG), call -> new Thread(call).start()))
                    .toList();
            calls.forEach(CompletableFuture::join);

            assertThat(accepted).hasSize(8).containsOnly("NTLM");
            assertThat(host.requests).hasSize(16);
        }
    }

    @Test
    void anotherHostNeverGetsNtlm() throws Exception {
        windows.controller.complete(NO_CONTROLLER);
        try (WsmanSession session = session(false, Optional.empty())) {
            assertThatExceptionOfType(CimException.class)
                    .isThrownBy(() -> session.identify(LONG))
                    .matches(e -> e.kind() == Kind.KERBEROS_KDC_UNREACHABLE);
            assertThat(host.requests).isEmpty();
        }
    }

    @Test
    void whereNtlmIsForbiddenTheFailureNamesTheController() throws Exception {
        windows.controller.complete(NO_CONTROLLER);
        allowsNtlm = false;
        try (WsmanSession session = session(true, Optional.empty())) {
            assertThatExceptionOfType(CimException.class)
                    .isThrownBy(() -> session.identify(LONG))
                    .matches(e -> e.kind() == Kind.KERBEROS_KDC_UNREACHABLE);
            assertThat(accepted).isEmpty();
        }
    }

    @Test
    void aConfiguredCertificateTakesThePlaceOfNtlm() throws Exception {
        windows.controller.complete(NO_CONTROLLER);
        try (WsmanSession session = session(true, Optional.of(localhost.trusting()))) {
            session.identify(LONG);
            assertThat(accepted).containsExactly("certificate");
        }
    }

    /** SSPI, whose tokens are texts. */
    private static final class Windows extends SspiWithoutSealing {
        private static final int CHANNEL_BINDINGS = 14;
        private static final int CONTINUE_NEEDED = 0x00090312;
        private static final List<String> PACKAGES = List.of("", "Kerberos", "NTLM");

        final AtomicInteger handles = new AtomicInteger();

        /** The status of a request for a ticket. The controller is silent until this is complete. */
        volatile CompletableFuture<Integer> controller = new CompletableFuture<>();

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
            credentials.dwLower = new Pointer(PACKAGES.indexOf(securityPackage));
            handles.incrementAndGet();
            return 0;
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
            String securityPackage = PACKAGES.get((int) Pointer.nativeValue(credentials.dwLower));
            if (securityPackage.equals("Kerberos")) {
                write(output, securityPackage);
                return controller.join();
            } else if (earlier == null) {
                write(output, securityPackage);
                return CONTINUE_NEEDED;
            }
            ManagedSecBufferDesc given = (ManagedSecBufferDesc) input;
            boolean isBound = given.cBuffers == 2 && given.getBuffer(1).BufferType == CHANNEL_BINDINGS;
            write(
                    output,
                    "NTLM " + (isBound ? "bound " : "")
                            + new String(given.getBuffer(0).getBytes(), StandardCharsets.UTF_8));
            return 0;
        }

        private static void write(Sspi.SecBufferDesc output, String token) {
            Sspi.SecBuffer made = ((ManagedSecBufferDesc) output).getBuffer(0);
            made.cbBuffer = token.length();
            made.pvBuffer.write(0, token.getBytes(StandardCharsets.UTF_8), 0, made.cbBuffer);
        }

        @Override
        public int DeleteSecurityContext(Sspi.CtxtHandle context) {
            return 0;
        }

        @Override
        public int FreeCredentialsHandle(Sspi.CredHandle credentials) {
            handles.decrementAndGet();
            return 0;
        }
    }
}
