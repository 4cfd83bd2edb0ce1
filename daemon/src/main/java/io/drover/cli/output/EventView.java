package io.drover.cli.output;

import io.drover.model.text.TimeText;
import io.drover.proto.v1.Event;
import io.drover.proto.v1.Severity;
import java.time.ZoneId;
import java.util.List;

/** Events, one line each. */
public final class EventView {
    private EventView() {}

    /** Renders the events in order as a table. */
    public static List<String> list(List<Event> events, ZoneId zone, boolean colours) {
        Table table = new Table()
                .column("TIME")
                .column("FROM")
                .column("LEVEL")
                .column("SUBJECT")
                .column("EVENT");
        for (Event event : events) {
            table.row(
                    Quantities.date(event.getAt(), zone),
                    event.getOrigin(),
                    StateLabels.severity(event.getSeverity()),
                    event.getTopic() + " " + event.getSubject(),
                    text(event, zone));
        }
        return table.lines(colours);
    }

    /** Renders a streamed event as one line. */
    public static String line(Event event, ZoneId zone, boolean colours) {
        Table.Cell severity = StateLabels.severity(event.getSeverity());
        String level = event.getSeverity() == Severity.SEVERITY_INFO
                ? ""
                : severity.colour().paint(severity.text(), colours) + ": ";
        return Quantities.date(event.getAt(), zone) + "  " + event.getOrigin() + "  " + level + event.getTopic() + " "
                + event.getSubject() + ": " + text(event, zone);
    }

    private static String text(Event event, ZoneId zone) {
        return TimeText.localize(event.getText(), zone)
                + (event.getActor().isEmpty() ? "" : " (by " + event.getActor() + ")");
    }
}
