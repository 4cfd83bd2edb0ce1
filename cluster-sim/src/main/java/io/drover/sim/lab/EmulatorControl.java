package io.drover.sim.lab;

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
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The control port of a {@link TestCluster}'s emulated Hyper-V hosts. Thread-safe. */
public final class EmulatorControl {
    private static final Duration LIMIT = Duration.ofMinutes(2);

    private final JsonNode addresses;

    EmulatorControl(Path cluster) throws IOException {
        this(new JsonMapper().readTree(cluster.resolve("hyperv-hosts.json").toFile()));
    }

    /** Takes what {@code drover-sim hyperv-hosts} has printed. */
    public EmulatorControl(JsonNode addresses) {
        this.addresses = addresses;
    }

    /** Returns where the emulator's parts are, such as {@code hosts}, {@code control} and {@code storage}. */
    JsonNode addresses() {
        return addresses;
    }

    /**
     * Sends a request, such as {@code POST power-off?host=hv1} or {@code GET touches}, and returns the answer.
     *
     * @throws UncheckedIOException if the emulator refuses it, or does not answer
     */
    @CanIgnoreReturnValue
    public String ask(String method, String request) {
        URI where = URI.create(addresses.path("control").asString("")
                + request.replace("\\", "%5C").replace(" ", "%20"));
        try {
            HttpURLConnection call = (HttpURLConnection) where.toURL().openConnection(Proxy.NO_PROXY);
            call.setRequestMethod(method);
            call.setReadTimeout(Math.toIntExact(LIMIT.toMillis()));
            boolean isTaken = call.getResponseCode() == HttpURLConnection.HTTP_OK;
            try (InputStream body = isTaken ? call.getInputStream() : call.getErrorStream()) {
                String answer = body == null ? "" : new String(body.readAllBytes(), StandardCharsets.UTF_8);
                if (!isTaken) {
                    throw new IOException(call.getResponseCode() + ": " + answer);
                }
                return answer;
            }
        } catch (IOException e) {
            throw new UncheckedIOException("the emulated hosts do not take " + request + ": " + e.getMessage(), e);
        }
    }
}
