package io.drover.platform.json;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Duration;
import com.google.protobuf.Message;
import com.google.protobuf.Timestamp;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.StreamWriteFeature;
import tools.jackson.core.exc.JacksonIOException;
import tools.jackson.core.util.ByteArrayBuilder;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.DecimalNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Turns messages into the documented, stable JSON of {@code docs/reference/json.md}.
 *
 * <p>Names in lowerCamelCase; enums as their word in UpperCamelCase without the prefix; 64-bit integers as numbers;
 * times as RFC 3339 in UTC; durations as a number of seconds. Empty strings, lists and zeros are printed, so that the
 * shape never changes; absent messages, absent optionals and unspecified enums are left out.
 *
 * <p>Stateless; safe for use by many threads.
 */
public final class ProtoJson {
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final int DURATION_DIGITS = 6;

    private ProtoJson() {}

    /** The message as a tree. */
    public static ObjectNode tree(Message message) {
        ObjectNode object = NODES.objectNode();
        for (FieldDescriptor field : message.getDescriptorForType().getFields()) {
            if (field.isRepeated()) {
                object.set(field.getJsonName(), list(field, (List<?>) message.getField(field)));
            } else {
                single(message, field).ifPresent(node -> object.set(field.getJsonName(), node));
            }
        }
        return object;
    }

    /** Returns the messages as an array of trees, in order. */
    public static ArrayNode array(Iterable<? extends Message> messages) {
        ArrayNode array = NODES.arrayNode();
        for (Message message : messages) {
            array.add(tree(message));
        }
        return array;
    }

    /** The tree as text on one line. */
    public static String compact(JsonNode tree) {
        return JSON.writeValueAsString(tree);
    }

    /** Returns the tree as indented text with no trailing newline. */
    public static String pretty(JsonNode tree) {
        return JSON.writerWithDefaultPrettyPrinter().writeValueAsString(tree);
    }

    /** Returns the message as indented UTF-8. List items are streamed, because a full tree would fill the heap. */
    public static byte[] prettyBytes(Message message) {
        ByteArrayBuilder bytes = new ByteArrayBuilder();
        try {
            writePretty(message, bytes);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    /** Writes what {@link #prettyBytes} returns, and closes the stream. */
    public static void writePretty(Message message, OutputStream out) throws IOException {
        try (JsonGenerator generator = JSON.writerWithDefaultPrettyPrinter()
                .without(StreamWriteFeature.FLUSH_PASSED_TO_STREAM)
                .createGenerator(out)) {
            generator.writeStartObject();
            for (FieldDescriptor field : message.getDescriptorForType().getFields()) {
                if (field.isRepeated()) {
                    generator.writeArrayPropertyStart(field.getJsonName());
                    for (Object item : (List<?>) message.getField(field)) {
                        generator.writeTree(value(field, item).orElseGet(NODES::nullNode));
                    }
                    generator.writeEndArray();
                } else {
                    Optional<JsonNode> value = single(message, field);
                    if (value.isPresent()) {
                        generator.writeName(field.getJsonName());
                        generator.writeTree(value.get());
                    }
                }
            }
            generator.writeEndObject();
        } catch (JacksonIOException e) {
            throw e.getCause();
        }
    }

    private static Optional<JsonNode> single(Message message, FieldDescriptor field) {
        return !field.hasPresence() || message.hasField(field)
                ? value(field, message.getField(field))
                : Optional.empty();
    }

    private static ArrayNode list(FieldDescriptor field, List<?> values) {
        ArrayNode array = NODES.arrayNode();
        for (Object element : values) {
            value(field, element).ifPresent(array::add);
        }
        return array;
    }

    private static Optional<JsonNode> value(FieldDescriptor field, Object value) {
        return switch (field.getJavaType()) {
            case INT ->
                Optional.of(
                        unsigned(field)
                                ? NODES.numberNode(Integer.toUnsignedLong((Integer) value))
                                : NODES.numberNode((Integer) value));
            case LONG -> Optional.of(longNode(field, (Long) value));
            case FLOAT, DOUBLE -> number(((Number) value).doubleValue());
            case BOOLEAN -> Optional.of(NODES.booleanNode((Boolean) value));
            case STRING -> Optional.of(NODES.stringNode((String) value));
            case BYTE_STRING -> Optional.of(NODES.binaryNode(((ByteString) value).toByteArray()));
            case ENUM ->
                Optional.of(ProtoWords.of((EnumValueDescriptor) value))
                        .filter(word -> !word.isEmpty())
                        .map(NODES::stringNode);
            case MESSAGE -> Optional.of(message((Message) value));
        };
    }

    private static JsonNode longNode(FieldDescriptor field, long value) {
        if (value < 0 && unsigned(field)) {
            return NODES.numberNode(new BigInteger(Long.toUnsignedString(value)));
        }
        return NODES.numberNode(value);
    }

    private static boolean unsigned(FieldDescriptor field) {
        return switch (field.getType()) {
            case UINT32, FIXED32, UINT64, FIXED64 -> true;
            default -> false;
        };
    }

    /** JSON has no NaN or infinity, so such values are omitted as unknown. */
    private static Optional<JsonNode> number(double value) {
        return Double.isFinite(value) ? Optional.of(NODES.numberNode(value)) : Optional.empty();
    }

    private static JsonNode message(Message message) {
        if (message instanceof Timestamp time) {
            return NODES.stringNode(
                    Instant.ofEpochSecond(time.getSeconds(), time.getNanos()).toString());
        }
        if (message instanceof Duration duration) {
            return seconds(duration);
        }
        return tree(message);
    }

    private static JsonNode seconds(Duration duration) {
        BigDecimal seconds = BigDecimal.valueOf(duration.getSeconds())
                .add(BigDecimal.valueOf(duration.getNanos(), 9))
                .setScale(DURATION_DIGITS, RoundingMode.HALF_UP)
                .stripTrailingZeros();
        return DecimalNode.valueOf(seconds.scale() < 0 ? seconds.setScale(0) : seconds);
    }
}
