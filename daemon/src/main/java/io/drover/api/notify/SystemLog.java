package io.drover.api.notify;

import io.drover.config.NotificationConfig;
import io.drover.model.NodeId;
import io.drover.model.event.Reason;
import io.drover.model.operation.Operation;
import java.io.IOException;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;

/** A log outside Drover that takes this node's events. */
public interface SystemLog {
    /** Writes one event. May block. */
    void write(Instant at, Reason reason) throws IOException;

    /** Returns the configured logs by their keys. Opens nothing yet. */
    static Map<String, SystemLog> of(NotificationConfig config, NodeId self) {
        Map<String, SystemLog> logs = new LinkedHashMap<>();
        config.syslog().ifPresent(server -> logs.put("syslog", new Syslog(server, self)));
        if (config.windowsEventLog()) {
            logs.put("windowsEventLog", new WindowsEventLog());
        }
        return logs;
    }

    /** Whether a person asked for what happened. */
    static boolean isAudit(Reason reason) {
        return reason.actor().filter(actor -> !actor.equals(Operation.SELF)).isPresent();
    }

    /** Returns the event as one line that fits any of these logs. */
    static String line(Reason reason) {
        String text = reason.topic().name().toLowerCase(Locale.ROOT) + " " + reason.subject() + ": " + reason.text();
        return (text.substring(0, Math.min(text.length(), 1500))
                        + reason.actor().map(actor -> " actor=" + actor).orElse("")
                        + reason.operation().map(id -> " operation=" + id).orElse(""))
                .replaceAll("\\p{Cc}", " ");
    }
}
