package io.drover.api.http;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

/** An HTTP response. */
final class Page {
    static final String TEXT = "text/plain; charset=utf-8";

    private final int status;
    private final String type;
    private final byte[] body;

    /** Takes the HTTP status code, content type and body. The body is not copied. */
    Page(int status, String type, byte[] body) {
        this.status = status;
        this.type = type;
        this.body = body;
    }

    /** Returns a plain-text page with a trailing newline. */
    static Page text(int status, String text) {
        return new Page(status, TEXT, (text + "\n").getBytes(StandardCharsets.UTF_8));
    }

    /** Loads a resource packaged with this class. */
    static Page resource(String name, String type) {
        try (InputStream file = Page.class.getResourceAsStream(name)) {
            if (file == null) {
                throw new IllegalStateException("the program was packed without its file " + name);
            }
            return new Page(200, type, file.readAllBytes());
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

    int length() {
        return body.length;
    }

    void writeTo(OutputStream stream) throws IOException {
        stream.write(body);
    }
}
