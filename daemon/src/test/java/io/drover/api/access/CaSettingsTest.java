package io.drover.api.access;

import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.drover.api.notify.Notification;
import io.drover.api.notify.NotificationSender;
import io.drover.cli.command.HostLogin;
import io.drover.config.FencingConfig;
import io.drover.config.HostPort;
import io.drover.config.HypervisorConfig;
import io.drover.config.NotificationConfig;
import io.drover.config.PageConfig;
import io.drover.fencing.redfish.RedfishDevice;
import io.drover.hyperv.calls.HypervConnection;
import io.drover.hyperv.wsman.CimSession;
import io.drover.model.NodeId;
import io.drover.model.problem.LegacyMessages;
import io.drover.platform.files.PrivateFiles;
import io.drover.platform.files.SecretText;
import io.drover.platform.polling.MonotonicClock;
import io.drover.proto.v1.HostAccess;
import io.drover.proto.v1.SmokeTestRequest;
import io.drover.runtime.hostsetup.DroverHostServices;
import io.drover.tls.Pem;
import io.drover.tls.SelfSigned;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Gives each encoding of a CA file to each setting that names one. A client that trusts the server sends a request. */
@Tag("integration")
class CaSettingsTest {
    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final String HOST = "127.0.0.1";

    @TempDir
    static Path folder;

    private static SelfSigned certificate;

    enum CaSetting {
        WINRM,
        REDFISH,
        NOTIFICATIONS,
        DIRECTORY
    }

    @BeforeAll
    static void createSecrets() throws IOException, GeneralSecurityException {
        certificate = SelfSigned.of(folder, "ip:" + HOST);
        PrivateFiles.write(folder.resolve("password"), "secret");
    }

    @ParameterizedTest
    @EnumSource
    void everyEncodingIsAccepted(CaSetting setting) throws IOException, GeneralSecurityException {
        for (Map.Entry<String, byte[]> encoding : encodings().entrySet()) {
            assertThat(sendsRequest(setting, encoding.getValue()))
                    .as(encoding.getKey())
                    .isTrue();
        }
    }

    @ParameterizedTest
    @EnumSource
    void fileWithoutCertificatesTrustsNobody(CaSetting setting) throws IOException, GeneralSecurityException {
        assertThat(sendsRequest(setting, "no certificate".getBytes(UTF_8))).isFalse();
    }

    @Test
    void smokeTestCallsAnUnusableFileAConfigurationError() throws IOException {
        Path config = Files.writeString(folder.resolve("agent.yaml"), """
    cluster: test
    node: hv1
    dataDirectory: data
    grpc: 127.0.0.1:7443
    zookeeper: {connect: '127.0.0.1:2181'}
    hypervisor:
      type: hyperv
      address: https://127.0.0.1:5986/wsman
      authentication: basic
      user: drover
      passwordFile: password
      trustedCertificates: agent.yaml
    """);
        SmokeTestRequest request = SmokeTestRequest.newBuilder()
                .setAccess(HostAccess.newBuilder().setConfig(config.toString()))
                .setOutputFolder(folder.resolve("records").toString())
                .build();

        assertThat(catchThrowable(() -> new DroverHostServices().smokeTest(request, HostLogin.OWN, step -> {})))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(config + ": has no certificates");
    }

    private static Map<String, byte[]> encodings() throws IOException, GeneralSecurityException {
        String pem = Files.readString(certificate.pem());
        List<X509Certificate> parsed = Pem.certificates(pem);
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        store.setCertificateEntry("ca", parsed.get(0));
        ByteArrayOutputStream pkcs12 = new ByteArrayOutputStream();
        store.store(pkcs12, new char[0]);
        return Map.of(
                "PEM",
                pem.getBytes(UTF_8),
                "UTF-8 with a mark",
                ("\ufeff" + pem).getBytes(UTF_8),
                "Windows PowerShell",
                ("\ufeff" + pem.replace("\n", "\r\n")).getBytes(UTF_16LE),
                "older label",
                pem.replace("CERTIFICATE", "X509 CERTIFICATE").getBytes(UTF_8),
                "indented",
                ("Our CA:\n" + pem.indent(4)).getBytes(UTF_8),
                "DER",
                parsed.get(0).getEncoded(),
                "PKCS #7",
                CertificateFactory.getInstance("X.509").generateCertPath(parsed).getEncoded("PKCS7"),
                "PKCS #12",
                pkcs12.toByteArray());
    }

    private static boolean sendsRequest(CaSetting setting, byte[] content)
            throws IOException, GeneralSecurityException {
        Path ca = Files.write(Files.createTempFile(folder, "ca", ""), content);
        AtomicBoolean hasRequest = new AtomicBoolean();
        try (ServerSocket server = certificate
                .having(Optional.empty())
                .getServerSocketFactory()
                .createServerSocket(0, 0, InetAddress.getAllByName(HOST)[0])) {
            new Thread(() -> readOneByte(server, hasRequest)).start();
            // The server never answers.
            Throwable _ = catchThrowable(() -> call(setting, server.getLocalPort(), ca));
        }
        return hasRequest.get();
    }

    private static void readOneByte(ServerSocket server, AtomicBoolean hasRequest) {
        while (!server.isClosed()) {
            try (Socket client = server.accept()) {
                if (client.getInputStream().read() >= 0) {
                    hasRequest.set(true);
                }
            } catch (IOException e) {
                // The client has refused the certificate, or the test is over.
            }
        }
    }

    private static void call(CaSetting setting, int port, Path ca) throws IOException {
        URI url = URI.create("https://" + HOST + ":" + port);
        Path password = folder.resolve("password");
        switch (setting) {
            case WINRM -> {
                try (CimSession session = HypervConnection.open(new HypervisorConfig.Hyperv(
                        url.resolve("/wsman"),
                        new HypervisorConfig.Hyperv.Login.Basic("user", password),
                        Optional.of(ca),
                        Optional.empty(),
                        List.of(),
                        Map.of(),
                        Map.of(),
                        Optional.empty()))) {
                    session.identify(LIMIT);
                }
            }
            case REDFISH -> {
                try (RedfishDevice device = new RedfishDevice(new FencingConfig.Redfish(
                        1,
                        LIMIT,
                        url,
                        Optional.empty(),
                        new FencingConfig.Identity(Optional.empty(), Optional.of("1")),
                        "user",
                        password,
                        new FencingConfig.Trust.CaFile(ca)))) {
                    device.read(MonotonicClock.SYSTEM.in(LIMIT));
                }
            }
            case NOTIFICATIONS -> {
                var hook = new NotificationConfig.Webhook(Optional.of(url), Optional.empty(), Optional.empty(), false);
                NotificationSender.to(
                                new NotificationConfig.Target("hook", false, Optional.of(ca), Optional.empty(), hook),
                                SecretText::read)
                        .deliver(new Notification(
                                "test",
                                new NodeId("hv1"),
                                Instant.EPOCH,
                                List.of(LegacyMessages.fault("node hv2 is down")),
                                List.of()));
            }
            case DIRECTORY ->
                new Directory(
                                new PageConfig.Domain(
                                        "corp.test", List.of(new HostPort(HOST, port)), Optional.of(ca), Map.of()),
                                List::of)
                        .identify("user", "secret");
        }
    }
}
