package io.drover.api.events;

import io.drover.model.Labelled;
import io.drover.model.NodeId;
import io.drover.model.OperationId;
import io.drover.model.event.Event;
import io.drover.model.event.EventKind;
import io.drover.model.event.Grounds;
import io.drover.model.event.Reason;
import io.drover.model.event.Severity;
import io.drover.model.event.Topic;
import io.drover.model.problem.LegacyMessages;
import java.io.StringWriter;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;

/**
 * Encodes an event as one line of JSON. Keys added by newer versions are ignored, and so are malformed lines, such as a
 * torn last line after a power cut.
 */
final class EventLine {
    private static final JsonFactory JSON = new JsonFactory();

    private EventLine() {}

    /** Returns the line without a terminator. */
    static String write(Event event) {
        StringWriter line = new StringWriter();
        Reason reason = event.reason();
        try (JsonGenerator json = JSON.createGenerator(ObjectWriteContext.empty(), line)) {
            json.writeStartObject();
            json.writeNumberProperty("sequence", event.sequence());
            json.writeStringProperty("at", event.at().toString());
            json.writeStringProperty("origin", event.origin().value());
            json.writeStringProperty("severity", reason.severity().name());
            json.writeStringProperty("topic", reason.topic().name());
            json.writeStringProperty("kind", reason.kind().label());
            json.writeStringProperty("subject", reason.subject());
            json.writeStringProperty("text", reason.text());
            if (reason.operation().isPresent()) {
                json.writeStringProperty("operation", reason.operation().get().value());
            }
            if (reason.actor().isPresent()) {
                json.writeStringProperty("actor", reason.actor().get());
            }
            if (reason.host().isPresent()) {
                json.writeStringProperty("host", reason.host().get().value());
            }
            if (reason.silence().isPresent()) {
                json.writeStringProperty("silence", reason.silence().get().toString());
            }
            if (reason.grounds().isPresent()) {
                json.writeStringProperty("grounds", reason.grounds().get().label());
            }
            if (event.incident().isPresent()) {
                json.writeStringProperty("incident", event.incident().get());
            }
            json.writeEndObject();
        }
        return line.toString();
    }

    /** Parses an event; empty if the line is malformed. */
    static Optional<Event> read(String line) {
        try {
            Map<String, String> fields = fields(line);
            return Optional.of(new Event(
                    Instant.parse(required(fields, "at")),
                    new NodeId(required(fields, "origin")),
                    Long.parseLong(required(fields, "sequence")),
                    reason(fields),
                    Optional.ofNullable(fields.get("incident"))));
        } catch (JacksonException | IllegalArgumentException | DateTimeException e) {
            // Any malformed line is skipped.
            return Optional.empty();
        }
    }

    private static Reason reason(Map<String, String> fields) {
        Severity severity = Severity.valueOf(required(fields, "severity"));
        Topic topic = Topic.valueOf(required(fields, "topic"));
        String subject = required(fields, "subject");
        String text = required(fields, "text");
        String kind = fields.get("kind");
        Reason told = kind == null
                ? LegacyMessages.event(severity, topic, subject, text)
                : Reason.of(
                        severity, Labelled.find(EventKind.class, kind).orElse(EventKind.general(topic)), subject, text);
        return new Reason(
                severity,
                told.kind(),
                subject,
                text,
                Optional.ofNullable(fields.get("operation")).map(OperationId::new),
                Optional.ofNullable(fields.get("actor")),
                Optional.ofNullable(fields.get("host")).map(NodeId::new).or(told::host),
                Optional.ofNullable(fields.get("silence")).map(Duration::parse).or(told::silence),
                Optional.ofNullable(fields.get("grounds")).flatMap(label -> Labelled.find(Grounds.class, label)));
    }

    private static Map<String, String> fields(String line) {
        Map<String, String> fields = new HashMap<>();
        try (JsonParser json = JSON.createParser(ObjectReadContext.empty(), line)) {
            if (json.nextToken() != JsonToken.START_OBJECT) {
                throw new IllegalArgumentException("not an object");
            }
            while (json.nextToken() == JsonToken.PROPERTY_NAME) {
                String name = json.currentName();
                if (json.nextToken().isScalarValue()) {
                    fields.put(name, json.getString());
                } else {
                    json.skipChildren();
                }
            }
        }
        return fields;
    }

    private static String required(Map<String, String> fields, String name) {
        String value = fields.get(name);
        if (value == null) {
            throw new IllegalArgumentException("no " + name);
        }
        return value;
    }
}
