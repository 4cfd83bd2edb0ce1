package io.drover.sim.lab;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.drover.sim.os.Shell;
import io.drover.tls.AccessRole;
import io.drover.tls.AuthorityNames;
import io.drover.tls.CertificateAuthority;
import io.drover.tls.CertificateSubject;
import io.drover.tls.CertifiedKey;
import io.drover.tls.Pem;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;

/** A controller with just enough of Redfish to be read and switched, which is as slow as real ones. Thread-safe. */
final class RedfishSwitch implements PowerSwitch {
    private static final String SYSTEMS = "/redfish/v1/Systems";
    private static final String SYSTEM = SYSTEMS + "/1";
    private static final String RESET = SYSTEM + "/Actions/ComputerSystem.Reset";

    private final Path folder;
    private final String serial;
    private final Runnable cutPower;
    private final Runnable onPowerOnRequest;
    private final Duration delay;
    private final HttpsServer server;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private volatile boolean isOn = true;

    /**
     * Starts the controller of a host that is on.
     *
     * @param namespace the node's network namespace, in which everything ends with the power
     * @param delay how long each request takes
     */
    RedfishSwitch(Path folder, String namespace, String address, Duration delay) throws IOException {
        this(folder, namespace, address, delay, () -> killAllIn(namespace), () -> {});
    }

    /**
     * Starts the controller of any host that is on. The actions may run on the controller's threads.
     *
     * @param cutPower returns when nothing runs on the host any more
     * @param onPowerOnRequest may boot the host, and then calls {@link #switchOn}
     */
    RedfishSwitch(
            Path folder, String serial, String address, Duration delay, Runnable cutPower, Runnable onPowerOnRequest)
            throws IOException {
        this.folder = folder;
        this.serial = serial;
        this.cutPower = cutPower;
        this.onPowerOnRequest = onPowerOnRequest;
        this.delay = delay;
        Files.setPosixFilePermissions(
                Files.writeString(folder.resolve("password"), "lab-only"),
                PosixFilePermissions.fromString("rw-------"));
        server = HttpsServer.create(new InetSocketAddress(address, 0), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(tls(folder, address)));
        server.setExecutor(threads);
        server.createContext("/", this::answer);
        server.start();
    }

    private static SSLContext tls(Path folder, String address) throws IOException {
        Instant now = Instant.now();
        CertificateAuthority authority = CertificateAuthority.create("lab", new AuthorityNames(List.of(address)), now);
        CertifiedKey key = authority.issue(
                new CertificateSubject("controller", AccessRole.AGENT, "lab"),
                List.of(address),
                now,
                Duration.ofDays(1));
        Files.writeString(folder.resolve("ca.pem"), Pem.format(authority.root().chain()));
        try {
            KeyStore store = KeyStore.getInstance("PKCS12");
            store.load(null, null);
            store.setKeyEntry("own", key.key(), new char[0], key.chain().toArray(X509Certificate[]::new));
            KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
            keys.init(store, new char[0]);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(keys.getKeyManagers(), null, null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new IOException("the controller has no certificate", e);
        }
    }

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            String sent = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
            // The answer has the state from before the delay, which is the worse case.
            byte[] body = resource(exchange.getRequestURI().getPath()).getBytes(StandardCharsets.UTF_8);
            Waits.pass(delay);
            if (sent.contains("ForceOff")) {
                switchOff();
            } else if (sent.contains("\"On\"")) {
                onPowerOnRequest.run();
            }
            exchange.getResponseHeaders().add("X-Auth-Token", "lab");
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
        }
    }

    private String resource(String path) {
        return switch (path) {
            case SYSTEMS -> "{\"Members\": [{\"@odata.id\": \"" + SYSTEM + "\"}]}";
            case SYSTEM -> """
                    {"SerialNumber": "%s", "PowerState": "%s", "Actions": {"#ComputerSystem.Reset": {"target": "%s"}}}
                    """.formatted(serial, isOn ? "On" : "Off", RESET);
            default -> "{\"RedfishVersion\": \"1.6.0\"}";
        };
    }

    @Override
    public String device() {
        return """
                      - type: redfish
                        url: https://%s:%d
                        serial: %s
                        user: drover
                        passwordFile: %s
                        caFile: %s
                """.formatted(
                        server.getAddress().getHostString(),
                        server.getAddress().getPort(),
                        serial,
                        folder.resolve("password"),
                        folder.resolve("ca.pem"));
    }

    @Override
    public void switchOn() {
        isOn = true;
    }

    @Override
    public void switchOff() {
        cutPower.run();
        isOn = false;
    }

    private static void killAllIn(String namespace) {
        var _ = Shell.succeeds(
                "sh", "-c", "while left=$(ip netns pids $0) && [ -n \"$left\" ]; do kill -KILL $left; done", namespace);
    }

    @Override
    public void fail() {
        switchOff();
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
    }
}
