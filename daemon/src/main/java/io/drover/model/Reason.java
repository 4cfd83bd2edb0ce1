package io.drover.model;

import io.drover.model.text.Printable;
import java.util.Optional;

/**
 * Explains a decision or change. The same reason feeds the log, events and responses to operators.
 *
 * @param subject the name of the node, VM or operation concerned
 * @param text what changed and why, as one sentence without a full stop
 * @param operation the operation it belongs to
 * @param actor the requester; empty for automatic actions
 */
public record Reason(
        Severity severity,
        Topic topic,
        String subject,
        String text,
        Optional<OperationId> operation,
        Optional<String> actor) {
    /** The subject of a reason that concerns the whole cluster. */
    public static final String CLUSTER = "cluster";

    /** Keeps it to one printable line, since it may quote operators, guests and probes. */
    public Reason {
        text = Printable.line(text);
        actor = actor.map(Printable::line);
    }

    /** Creates a reason without an operation. */
    public static Reason of(Severity severity, Topic topic, Object subject, String text) {
        return new Reason(severity, topic, subject.toString(), text, Optional.empty(), Optional.empty());
    }

    /** Returns a copy that belongs to an operation. */
    public Reason in(OperationId operation) {
        return new Reason(severity, topic, subject, text, Optional.of(operation), actor);
    }

    /** Returns a copy attributed to an actor. */
    public Reason by(String actor) {
        return new Reason(severity, topic, subject, text, operation, Optional.of(actor));
    }
}
