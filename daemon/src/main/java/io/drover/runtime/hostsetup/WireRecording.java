package io.drover.runtime.hostsetup;

import io.drover.config.HypervisorConfig;
import io.drover.hyperv.administration.SmokeTest;
import io.drover.hyperv.setup.Scrubber;
import io.drover.hyperv.wsman.WsmanExchange;
import io.drover.model.text.SizeText;
import java.io.Closeable;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Consumer;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;

/**
 * Writes each exchange to a file as a JSON line of kind {@code wsman}, with the same keys as the
 * PowerShell script ({@code docs/reference/hyperv.md}). The {@link Scrubber} anonymises them. Thread-safe.
 */
final class WireRecording implements Consumer<WsmanExchange>, Closeable {
    static final String FILE = "records.jsonl";

    /** A replay holds all answers in memory, within the launcher's heap of 256 MiB. */
    static final long BYTES_MAX = 100L << 20;

    static final String LIMIT = SizeText.format(BYTES_MAX) + ", the limit of a recording";
    private static final JsonFactory JSON = new JsonFactory();

    private final Path path;
    private final String hostName;

    /** Keeps a failure until the end, so that it cannot interrupt a test that has changed the host. */
    private final PrintWriter file;

    private final Scrubber scrubber;
    private final InstantSource clock;

    private String test = "";
    private int sequence;
    private long bytes;

    /** Appends to the smoke test's file. Asks the host for its name, and creates the folder. */
    WireRecording(HypervisorConfig.Hyperv host, Path folder, InstantSource clock) throws IOException {
        this(
                Files.createDirectories(folder).resolve(FILE),
                SmokeTest.nameOf(host),
                clock,
                StandardOpenOption.CREATE,
                StandardOpenOption.APPEND);
    }

    /** Opens the file. The named host becomes {@code host-1}. */
    WireRecording(Path path, String hostName, InstantSource clock, OpenOption... options) throws IOException {
        this.path = path;
        this.hostName = hostName;
        this.scrubber = new Scrubber(hostName);
        this.clock = clock;
        this.file = new PrintWriter(Files.newBufferedWriter(path, options));
    }

    String hostName() {
        return hostName;
    }

    /** Sets the key {@code test} of the following records. */
    synchronized void label(String name) {
        test = name;
    }

    @Override
    public void accept(WsmanExchange exchange) {
        write(Optional.empty(), exchange);
    }

    /** Returns the listener for one of several hosts, whose records have its address in the key {@code host}. */
    Consumer<WsmanExchange> of(String address) {
        return exchange -> write(Optional.of(address), exchange);
    }

    private synchronized void write(Optional<String> host, WsmanExchange exchange) {
        if (bytes > BYTES_MAX) {
            return;
        }
        StringWriter line = new StringWriter();
        try (JsonGenerator json = JSON.createGenerator(ObjectWriteContext.empty(), line)) {
            json.writeStartObject();
            json.writeNumberProperty("sequence", ++sequence);
            json.writeStringProperty("test", test);
            if (host.isPresent()) {
                json.writeStringProperty("host", scrubber.name(host.get()));
            }
            json.writeStringProperty("at", clock.instant().toString());
            json.writeObjectPropertyStart("request");
            json.writeStringProperty("kind", "wsman");
            json.writeStringProperty("what", exchange.what());
            json.writeStringProperty("xml", scrubber.scrub(exchange.request()));
            json.writeEndObject();
            json.writeNumberProperty("durationMs", exchange.took().toMillis());
            json.writeNumberProperty("status", exchange.status());
            json.writeStringProperty("xml", scrubber.scrub(exchange.answer()));
            json.writeEndObject();
            json.flush();
            bytes += line.append('\n').toString().getBytes(StandardCharsets.UTF_8).length;
            if (bytes <= BYTES_MAX) {
                file.write(line.toString());
                file.flush();
            }
        }
    }

    @Override
    public synchronized void close() throws IOException {
        file.close();
        if (bytes > BYTES_MAX) {
            throw new IOException("the answers are larger than " + LIMIT + "; it has only the first of them");
        } else if (file.checkError()) {
            throw new IOException(path + " could not be written completely");
        }
    }
}
