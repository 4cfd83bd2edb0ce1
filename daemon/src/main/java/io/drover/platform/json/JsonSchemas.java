package io.drover.platform.json;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Duration;
import com.google.protobuf.Timestamp;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Describes the JSON of {@link ProtoJson} as the schemas of an OpenAPI document. Not thread-safe. */
public final class JsonSchemas {
    private final ObjectNode all = JsonNodeFactory.instance.objectNode();

    /** Returns a reference to a message's schema, and notes that schema and all that it needs. */
    public ObjectNode reference(Descriptor message) {
        String name =
                message.getFullName().substring(message.getFile().getPackage().length() + 1);
        if (!all.has(name)) {
            ObjectNode properties = all.putObject(name).put("type", "object").putObject("properties");
            for (FieldDescriptor field : message.getFields()) {
                properties.set(
                        field.getJsonName(), field.isRepeated() ? type("array").set("items", of(field)) : of(field));
            }
        }
        return JsonNodeFactory.instance.objectNode().put("$ref", "#/components/schemas/" + name);
    }

    /** Returns the noted schemas, by name. */
    public ObjectNode all() {
        return all;
    }

    private ObjectNode of(FieldDescriptor field) {
        return switch (field.getJavaType()) {
            case INT, LONG -> type("integer").put("format", "int64");
            case FLOAT, DOUBLE -> type("number");
            case BOOLEAN -> type("boolean");
            case STRING -> type("string");
            case BYTE_STRING -> type("string").put("format", "byte");
            case ENUM -> {
                ObjectNode schema = type("string");
                ProtoWords.all(field.getEnumType()).forEach(schema.putArray("enum")::add);
                yield schema;
            }
            case MESSAGE -> of(field.getMessageType());
        };
    }

    private ObjectNode of(Descriptor message) {
        if (message.equals(Timestamp.getDescriptor())) {
            return type("string").put("format", "date-time");
        }
        return message.equals(Duration.getDescriptor())
                ? type("number").put("description", "seconds")
                : reference(message);
    }

    private static ObjectNode type(String name) {
        return JsonNodeFactory.instance.objectNode().put("type", name);
    }
}
