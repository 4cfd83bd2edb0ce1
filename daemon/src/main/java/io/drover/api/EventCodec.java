package io.drover.api;

import io.drover.codec.Enums;
import io.drover.model.Labelled;
import io.drover.model.NodeId;
import io.drover.model.OperationId;
import io.drover.model.event.Event;
import io.drover.model.event.EventKind;
import io.drover.model.event.Grounds;
import io.drover.model.event.Reason;
import io.drover.model.event.Severity;
import io.drover.model.event.Topic;
import io.drover.platform.messages.Times;
import java.util.Optional;

/** Converts events to messages and back. */
public final class EventCodec {
    private EventCodec() {}

    public static io.drover.proto.v1.Event toProto(Event event) {
        Reason reason = event.reason();
        io.drover.proto.v1.Event.Builder message = io.drover.proto.v1.Event.newBuilder();
        event.incident().ifPresent(message::setIncident);
        return withKind(message, reason)
                .setAt(Times.toProto(event.at()))
                .setOrigin(event.origin().value())
                .setSequence(event.sequence())
                .setSeverity(Enums.SEVERITY.toProto(reason.severity()))
                .setTopic(reason.topic().label())
                .setSubject(reason.subject())
                .setText(reason.text())
                .setOperation(reason.operation().map(OperationId::value).orElse(""))
                .setActor(reason.actor().orElse(""))
                .build();
    }

    /** Reads a message that names its kind. Returns empty for a topic that only a newer release knows. */
    static Optional<Event> fromProto(io.drover.proto.v1.Event event) {
        return Labelled.find(EventKind.class, event.getKind())
                .or(() -> Labelled.find(Topic.class, event.getTopic()).map(EventKind::general))
                .map(kind -> new Event(
                        Times.fromProto(event.getAt()),
                        new NodeId(event.getOrigin()),
                        event.getSequence(),
                        new Reason(
                                Enums.SEVERITY.find(event.getSeverity()).orElse(Severity.INFO),
                                kind,
                                event.getSubject(),
                                event.getText(),
                                given(event.getOperation()).map(OperationId::new),
                                given(event.getActor()),
                                given(event.getHost()).map(NodeId::new),
                                event.hasSilence()
                                        ? Optional.of(Times.fromProto(event.getSilence()))
                                        : Optional.empty(),
                                Labelled.find(Grounds.class, event.getGrounds())),
                        given(event.getIncident())));
    }

    private static Optional<String> given(String text) {
        return Optional.of(text).filter(value -> !value.isEmpty());
    }

    private static io.drover.proto.v1.Event.Builder withKind(io.drover.proto.v1.Event.Builder event, Reason reason) {
        reason.host().map(NodeId::value).ifPresent(event::setHost);
        reason.silence().map(Times::toProto).ifPresent(event::setSilence);
        reason.grounds().map(Grounds::label).ifPresent(event::setGrounds);
        return event.setKind(reason.kind().label());
    }
}
