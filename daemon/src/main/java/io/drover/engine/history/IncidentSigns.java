package io.drover.engine.history;

import io.drover.model.event.Event;
import io.drover.model.event.EventKind;
import io.drover.model.event.Severity;
import java.util.EnumSet;
import java.util.Set;

/** Says what an event means for an incident. Pure. */
final class IncidentSigns {
    private static final Set<EventKind> STOPS = EnumSet.of(
            EventKind.VM_LOST_ITS_HOST,
            EventKind.VM_DOWN_WITH_HOST,
            EventKind.VM_CRASHED,
            EventKind.VM_GIVEN_BACK,
            EventKind.VM_HUNG,
            EventKind.VM_PAUSED_FOR_LEASE,
            EventKind.VM_TURNED_OFF_FOR_LEASE,
            EventKind.VM_STOPPED_FOR_FAILING_HOST);
    private static final Set<EventKind> RETURNS =
            EnumSet.of(EventKind.VM_STARTED, EventKind.VM_RESUMED, EventKind.VM_RESTORED, EventKind.VM_WORKS_AGAIN);
    private static final Set<EventKind> SYMPTOMS =
            EnumSet.of(EventKind.HEALTH, EventKind.NODE_ISOLATED, EventKind.NODE_STATE_CHANGED);

    private IncidentSigns() {}

    /** Returns whether an event makes an incident worth telling. A warning alone does not. */
    static boolean isFailure(Event event) {
        return isStop(event) || isOfHost(event) || is(EventKind.QUORUM_LOST, event);
    }

    /** Returns whether the event's VM has stopped working. */
    static boolean isStop(Event event) {
        return isBad(event) && STOPS.contains(event.reason().kind());
    }

    /** Returns whether the event's VM works again. */
    static boolean isReturn(Event event) {
        return RETURNS.contains(event.reason().kind());
    }

    /** Returns whether the event's host has failed. The fencing of a drained host, which may only reboot, is a warning. */
    static boolean isOfHost(Event event) {
        boolean isError = event.reason().severity() == Severity.ERROR;
        return switch (event.reason().topic()) {
            case FENCING -> is(EventKind.NODE_FENCED, event) ? isError : isBad(event);
            case EVACUATION -> isBad(event);
            case HEALTH -> isError;
            default -> false;
        };
    }

    /** Returns whether an event can announce a failure, unlike remarks on settings, requests or updates. */
    static boolean isSymptom(Event event) {
        return isFailure(event)
                || (isBad(event) && SYMPTOMS.contains(event.reason().kind()));
    }

    static boolean isBad(Event event) {
        return event.reason().severity() != Severity.INFO;
    }

    static boolean is(EventKind kind, Event event) {
        return event.reason().kind() == kind;
    }
}
