package io.drover.qemu.qmp;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import tools.jackson.core.JacksonException;
import tools.jackson.core.json.JsonWriteFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Converts JSON trees to and from text. Thread-safe. */
public final class Json {
    private static final ObjectMapper MAPPER = JsonMapper.builder()
            // Under the C locale, Java would garble other characters in the arguments of a process.
            .enable(JsonWriteFeature.ESCAPE_NON_ASCII)
            .build();

    private Json() {}

    /** Lets the mapper set itself up, which takes longer than a watchdog process may spend on a guest. */
    public static void prepare() {
        try {
            read(text(object()).getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public static ObjectNode object() {
        return MAPPER.createObjectNode();
    }

    /**
     * Parses exactly one value.
     *
     * @throws IOException if the text is anything else
     */
    public static JsonNode read(byte[] text) throws IOException {
        try {
            return MAPPER.readValue(text, JsonNode.class);
        } catch (JacksonException e) {
            throw new IOException("not JSON: " + e.getOriginalMessage(), e);
        }
    }

    /** Formats the value on one line. */
    public static String text(JsonNode value) {
        return MAPPER.writeValueAsString(value);
    }
}
