package io.drover.sim.bench;

import com.fasterxml.jackson.databind.json.JsonMapper;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;

/** The control port of a cluster's emulated Hyper-V hosts. Thread-safe. */
final class EmulatorControl {
    private final URI control;

    EmulatorControl(BenchCluster cluster) throws IOException {
        Path addresses = cluster.folder().resolve("hyperv-hosts.json");
        this.control = URI.create(
                new JsonMapper().readTree(addresses.toFile()).path("control").asText());
    }

    @CanIgnoreReturnValue
    String ask(String method, String request) {
        try {
            HttpURLConnection call =
                    (HttpURLConnection) control.resolve(request).toURL().openConnection(Proxy.NO_PROXY);
            call.setRequestMethod(method);
            call.setReadTimeout(Math.toIntExact(Duration.ofMinutes(1).toMillis()));
            try (InputStream answer = call.getInputStream()) {
                return new String(answer.readAllBytes(), StandardCharsets.UTF_8);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("the emulated hosts do not take " + request, e);
        }
    }
}
