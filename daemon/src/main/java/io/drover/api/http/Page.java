package io.drover.api.http;

import com.google.protobuf.Message;
import io.drover.platform.json.ProtoJson;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.function.BooleanSupplier;
import tools.jackson.databind.JsonNode;

/** An HTTP response: a body, or a stream of server-sent events. */
final class Page {
    static final String JSON = "application/json";
    static final String EVENTS = "text/event-stream";

    static final int UNKNOWN_LENGTH = -1;

    /** Of an encoded message. Its JSON is about ten times as long. */
    private static final int BUFFERED_BYTES_MAX = 256 << 10;

    private final int status;
    private final String type;
    private final int length;
    private final Body body;

    private interface Body {
        void writeTo(OutputStream stream) throws IOException;
    }

    /** Sends one event at a time, and fails once the reader has gone. */
    interface Events {
        default void send(String name, JsonNode data) throws IOException {
            send(name, "", data);
        }

        /** A browser that connects again sends the last {@code id} that it has received. Empty for none. */
        void send(String name, String id, JsonNode data) throws IOException;
    }

    /** Produces the events of a stream, which ends when it returns. */
    interface EventSource {
        void run(Events events) throws IOException;
    }

    /** Takes the HTTP status code, content type and body. The body is not copied. */
    Page(int status, String type, byte[] body) {
        this(status, type, body.length, stream -> stream.write(body));
    }

    private Page(int status, String type, int length, Body body) {
        this.status = status;
        this.type = type;
        this.length = length;
        this.body = body;
    }

    /** Returns a plain-text page with a trailing newline. */
    static Page text(int status, String text) {
        return new Page(status, "text/plain; charset=utf-8", utf8(text + "\n"));
    }

    static Page json(int status, String json) {
        return new Page(status, JSON, utf8(json));
    }

    /** Returns a message as JSON. A large one is converted while it is sent, and so is never in memory as text. */
    static Page of(Message answer) {
        return answer.getSerializedSize() <= BUFFERED_BYTES_MAX
                ? new Page(200, JSON, ProtoJson.prettyBytes(answer))
                : new Page(200, JSON, UNKNOWN_LENGTH, stream -> ProtoJson.writePretty(answer, stream));
    }

    static Page events(EventSource source) {
        return new Page(200, EVENTS, 0, stream -> {
            stream.write(utf8("retry: 100\n\n"));
            stream.flush();
            source.run((name, id, data) -> {
                String idLine = id.isEmpty() ? "" : "id: " + id + "\n";
                stream.write(utf8(idLine + "event: " + name + "\ndata: " + ProtoJson.compact(data) + "\n\n"));
                stream.flush();
            });
        });
    }

    /** Returns this page. If it is a stream, it breaks off before the first event for which the condition is false. */
    Page asLongAs(BooleanSupplier isAllowed) {
        return !isStream()
                ? this
                : new Page(
                        status,
                        type,
                        length,
                        stream -> body.writeTo(new FilterOutputStream(stream) {
                            @Override
                            public void write(byte[] bytes, int from, int count) throws IOException {
                                if (!isAllowed.getAsBoolean()) {
                                    throw new IOException("the reader's login or certificate has ended");
                                }
                                out.write(bytes, from, count);
                            }
                        }));
    }

    /** Loads a resource packaged with this class. */
    static Page resource(String name, String type) {
        return new Page(200, type, packed(name));
    }

    static byte[] packed(String name) {
        try (InputStream file = Page.class.getResourceAsStream(name)) {
            if (file == null) {
                throw new IllegalStateException("the program was packed without its file " + name);
            }
            return file.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException("reading the packed file " + name, e);
        }
    }

    int status() {
        return status;
    }

    String type() {
        return type;
    }

    boolean isStream() {
        return type.equals(EVENTS);
    }

    /** Returns the body's size in bytes, or {@link #UNKNOWN_LENGTH}; 0 for a stream. */
    int length() {
        return length;
    }

    void writeTo(OutputStream stream) throws IOException {
        body.writeTo(stream);
    }

    static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
