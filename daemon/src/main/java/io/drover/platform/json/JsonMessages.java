package io.drover.platform.json;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.EnumDescriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Duration;
import com.google.protobuf.Message;
import com.google.protobuf.Timestamp;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.List;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.exc.JacksonIOException;
import tools.jackson.core.json.JsonFactory;

/**
 * Reads messages in the JSON that {@link ProtoJson} writes. Names and words may be in any case, and a map may also be an
 * object. Unknown fields are refused, because ignoring an option could do what the caller meant to prevent. Thread-safe.
 */
public final class JsonMessages {
    private static final JsonFactory JSON = JsonFactory.builder()
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .build();

    /** Keeps a number such as 1e999999999 from being expanded. */
    private static final int DIGITS_MAX = 30;

    private final JsonParser parser;
    private final List<Message> defaults;

    private JsonMessages(JsonParser parser, List<Message> defaults) {
        this.parser = parser;
        this.defaults = defaults;
    }

    /**
     * Fills a builder. What the text leaves out stays as the builder has it.
     *
     * @param defaults each has the values that messages of its type begin with, wherever they occur
     * @throws IllegalArgumentException if the text does not fit the message; it names the field and what is expected
     */
    public static void merge(byte[] json, Message.Builder message, Message... defaults) {
        try (JsonParser parser = JSON.createParser(ObjectReadContext.empty(), json)) {
            if (parser.nextToken() != null) {
                new JsonMessages(parser, List.of(defaults)).fields(message, "");
            }
            if (parser.nextToken() != null) {
                throw new IllegalArgumentException("there is more text after the object");
            }
        } catch (JacksonIOException e) {
            throw new IllegalArgumentException("it is not JSON in UTF-8: " + e.getOriginalMessage(), e);
        } catch (JacksonException e) {
            throw new IllegalArgumentException("it is not JSON: " + e.getOriginalMessage(), e);
        }
    }

    private void fields(Message.Builder message, String path) {
        require(parser.hasToken(JsonToken.START_OBJECT), path, "an object");
        defaults.stream()
                .filter(usual -> usual.getDescriptorForType().equals(message.getDescriptorForType()))
                .forEach(message::mergeFrom);
        while (parser.nextToken() == JsonToken.PROPERTY_NAME) {
            String name = parser.currentName();
            String inner = path.isEmpty() ? name : path + "." + name;
            List<FieldDescriptor> known = message.getDescriptorForType().getFields();
            FieldDescriptor field = known.stream()
                    .filter(each -> each.getJsonName().equalsIgnoreCase(name))
                    .findFirst()
                    .orElseThrow(() -> new IllegalArgumentException("there is no field " + inner + " (expected: one of "
                            + known.stream().map(FieldDescriptor::getJsonName).toList() + ")"));
            if (parser.nextToken() != JsonToken.VALUE_NULL) {
                field(message, field, inner);
            }
        }
    }

    private void field(Message.Builder message, FieldDescriptor field, String path) {
        if (field.isMapField() && parser.hasToken(JsonToken.START_OBJECT)) {
            List<FieldDescriptor> parts = field.getMessageType().getFields();
            while (parser.nextToken() == JsonToken.PROPERTY_NAME) {
                String key = parser.currentName();
                parser.nextToken();
                Message.Builder entry = message.newBuilderForField(field).setField(parts.get(0), key);
                message.addRepeatedField(
                        field,
                        entry.setField(parts.get(1), value(entry, parts.get(1), path + "." + key))
                                .build());
            }
        } else if (field.isRepeated()) {
            require(parser.hasToken(JsonToken.START_ARRAY), path, "a list");
            while (parser.nextToken() != JsonToken.END_ARRAY) {
                message.addRepeatedField(field, value(message, field, path));
            }
        } else {
            message.setField(field, value(message, field, path));
        }
    }

    private Object value(Message.Builder owner, FieldDescriptor field, String path) {
        return switch (field.getJavaType()) {
            case INT -> Integer.valueOf((int) whole(path, Integer.MAX_VALUE));
            case LONG -> Long.valueOf(whole(path, Long.MAX_VALUE));
            case FLOAT -> Float.valueOf(number(path).floatValue());
            case DOUBLE -> Double.valueOf(number(path).doubleValue());
            case BOOLEAN -> {
                require(parser.currentToken().isBoolean(), path, "true or false");
                yield Boolean.valueOf(parser.getBooleanValue());
            }
            case STRING -> text(path);
            case BYTE_STRING -> ByteString.copyFrom(parser.getBinaryValue());
            case ENUM -> word(field.getEnumType(), path);
            case MESSAGE ->
                message(
                        field.isRepeated()
                                ? owner.newBuilderForField(field)
                                : ((Message) owner.getField(field)).toBuilder(),
                        path);
        };
    }

    private Message message(Message.Builder message, String path) {
        if (message instanceof Duration.Builder duration) {
            BigDecimal seconds = number(path);
            require(seconds.abs().compareTo(BigDecimal.valueOf(Integer.MAX_VALUE)) <= 0, path, "seconds");
            duration.setSeconds(seconds.longValue())
                    .setNanos(
                            seconds.remainder(BigDecimal.ONE).movePointRight(9).intValue());
        } else if (message instanceof Timestamp.Builder timestamp) {
            try {
                Instant at = OffsetDateTime.parse(text(path)).toInstant();
                timestamp.setSeconds(at.getEpochSecond()).setNanos(at.getNano());
            } catch (DateTimeParseException e) {
                throw wrong(path, "a time such as 2030-01-31T12:00:00Z");
            }
        } else {
            fields(message, path);
        }
        return message.build();
    }

    private EnumValueDescriptor word(EnumDescriptor type, String path) {
        String text = text(path);
        for (EnumValueDescriptor value : type.getValues()) {
            if (ProtoWords.of(value).equalsIgnoreCase(text)) {
                return value;
            }
        }
        throw wrong(path, "one of " + ProtoWords.all(type));
    }

    private long whole(String path, long most) {
        BigDecimal number = number(path);
        boolean isWhole = number.stripTrailingZeros().scale() <= 0;
        require(
                isWhole && number.signum() >= 0 && number.compareTo(BigDecimal.valueOf(most)) <= 0,
                path,
                "a whole number from 0 to " + most);
        return number.longValue();
    }

    private BigDecimal number(String path) {
        require(
                parser.currentToken().isNumeric()
                        && Math.abs(parser.getDecimalValue().scale()) <= DIGITS_MAX,
                path,
                "a number");
        return parser.getDecimalValue();
    }

    private String text(String path) {
        require(parser.hasToken(JsonToken.VALUE_STRING), path, "a string");
        return parser.getString();
    }

    private void require(boolean holds, String path, String expected) {
        if (!holds) {
            throw wrong(path, expected);
        }
    }

    private IllegalArgumentException wrong(String path, String expected) {
        return new IllegalArgumentException(
                (path.isEmpty() ? "the request" : path) + ": " + parser.getString() + " (expected: " + expected + ")");
    }
}
