package io.drover.model.event;

import io.drover.model.NodeId;
import io.drover.model.OperationId;
import io.drover.model.text.Printable;
import java.time.Duration;
import java.util.Optional;

/**
 * Explains a decision or change. The same reason feeds the log, events and responses to operators.
 *
 * @param subject the name of the node, VM or operation concerned
 * @param text what changed and why, as one sentence without a full stop; only people read it
 * @param operation the operation it belongs to
 * @param actor the requester; empty for automatic actions
 * @param host where a VM stopped or went on, if that need not be the node that reports it
 * @param silence how long a node that is missed has not been heard
 * @param grounds the evidence for an act that cannot be undone
 */
public record Reason(
        Severity severity,
        EventKind kind,
        String subject,
        String text,
        Optional<OperationId> operation,
        Optional<String> actor,
        Optional<NodeId> host,
        Optional<Duration> silence,
        Optional<Grounds> grounds) {
    /** The subject of a reason that concerns the whole cluster. */
    public static final String CLUSTER = "cluster";

    /** Keeps it to one printable line, since it may quote operators, guests and probes. */
    public Reason {
        text = Printable.line(text);
        actor = actor.map(Printable::line);
    }

    /** Creates a reason without an operation. */
    public static Reason of(Severity severity, EventKind kind, Object subject, String text) {
        return new Reason(
                severity,
                kind,
                subject.toString(),
                text,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    public Topic topic() {
        return kind.topic();
    }

    /** Returns a copy that belongs to an operation. */
    public Reason in(OperationId operation) {
        return new Reason(severity, kind, subject, text, Optional.of(operation), actor, host, silence, grounds);
    }

    /** Returns a copy attributed to an actor. */
    public Reason by(String actor) {
        return new Reason(severity, kind, subject, text, operation, Optional.of(actor), host, silence, grounds);
    }

    /** Returns a copy that names the VM's host. */
    public Reason on(NodeId host) {
        return new Reason(severity, kind, subject, text, operation, actor, Optional.of(host), silence, grounds);
    }

    /** Returns a copy that says how long the node has not been heard. */
    public Reason silentFor(Duration silence) {
        return new Reason(severity, kind, subject, text, operation, actor, host, Optional.of(silence), grounds);
    }

    /** Returns a copy that names the evidence for an act that cannot be undone. */
    public Reason restingOn(Grounds grounds) {
        return new Reason(severity, kind, subject, text, operation, actor, host, silence, Optional.of(grounds));
    }
}
