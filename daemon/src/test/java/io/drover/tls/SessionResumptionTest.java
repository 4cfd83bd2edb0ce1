package io.drover.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.security.cert.Certificate;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each side keeps its context for all connections, as ZooKeeper's servers and the web UI do. */
class SessionResumptionTest {
    private TestPki pki;
    private TlsFolder serverFolder;
    private TlsKeys server;
    private TlsKeys client;
    private ServerSocket port;

    @BeforeEach
    void listen(@TempDir Path root) throws IOException {
        pki = new TestPki(root);
        serverFolder = pki.issue("hv1", AccessRole.AGENT);
        server = TlsKeys.ofNode(serverFolder, InstantSource.system());
        client = pki.keys("hv2", AccessRole.AGENT);
        port = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
    }

    @AfterEach
    void close() throws IOException {
        port.close();
    }

    /** The other side is that of an earlier release, or another program. */
    @ParameterizedTest
    @CsvSource({"true, TLSv1.3", "true, TLSv1.2", "false, TLSv1.3", "false, TLSv1.2"})
    void renewedCertificatesAreShownAlthoughThePeerWouldResume(boolean isServer, String protocol) throws Exception {
        SSLContext serving = isServer ? server.context(AccessRole.AGENT) : resuming(server);
        SSLContext calling = isServer ? resuming(client) : client.context(AccessRole.AGENT);
        assertThat(connect(serving, calling, protocol)).isEqualTo(current());

        renewBoth();

        assertThat(connect(serving, calling, protocol)).isEqualTo(current());
    }

    @Test
    void theWebUiShowsAndSeesRenewedCertificates() throws Exception {
        SSLContext serving = new PageKeys(server, Optional.empty()).context();
        SSLContext calling = resuming(client);
        assertThat(connect(serving, calling, "TLSv1.3")).isEqualTo(current());

        renewBoth();

        assertThat(connect(serving, calling, "TLSv1.3")).isEqualTo(current());
    }

    @Test
    void aRevokedAgentCannotResumeItsSession() throws Exception {
        SSLContext serving = server.context(AccessRole.AGENT);
        SSLContext calling = resuming(client);
        assertThat(connect(serving, calling, "TLSv1.3")).isEqualTo(current());

        TestPki.revoke(client, serverFolder);
        server.reloadLedger();

        assertThatThrownBy(() -> connect(serving, calling, "TLSv1.3")).hasRootCauseInstanceOf(RevokedException.class);
    }

    private void renewBoth() throws IOException {
        for (TlsKeys keys : List.of(server, client)) {
            pki.issue(keys.subject().name(), AccessRole.AGENT);
            assertThat(keys.reload()).isTrue();
        }
    }

    private List<Certificate> current() {
        return List.of(server.identity().certificate(), client.identity().certificate());
    }

    private static SSLContext resuming(TlsKeys keys) throws Exception {
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(
                new KeyManager[] {keys.keyManager()}, new TrustManager[] {keys.trustManager(AccessRole.AGENT)}, null);
        return context;
    }

    /** Returns the server's certificate as the client sees it, and the reverse. */
    private List<Certificate> connect(SSLContext serving, SSLContext calling, String protocol) throws Exception {
        FutureTask<Certificate> call = new FutureTask<>(() -> {
            try (SSLSocket socket =
                    (SSLSocket) calling.getSocketFactory().createSocket(port.getInetAddress(), port.getLocalPort())) {
                socket.setEnabledProtocols(new String[] {protocol});
                // The ticket for a resumption arrives before the first byte.
                assertThat(socket.getInputStream().read()).isEqualTo(1);
                return socket.getSession().getPeerCertificates()[0];
            }
        });
        new Thread(call).start();
        try (Socket plain = port.accept();
                SSLSocket socket = (SSLSocket) serving.getSocketFactory().createSocket(plain, null, true)) {
            socket.setNeedClientAuth(true);
            socket.getOutputStream().write(1);
            return List.of(call.get(), socket.getSession().getPeerCertificates()[0]);
        }
    }
}
