package io.drover.cli.output;

import io.drover.model.history.Outage.Ending;
import io.drover.model.text.NameOrder;
import io.drover.proto.v1.Event;
import io.drover.proto.v1.GetIncidentResponse;
import io.drover.proto.v1.Incident;
import io.drover.proto.v1.Outage;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** One incident as a story. */
public final class IncidentView {
    private IncidentView() {}

    public static List<String> show(GetIncidentResponse answer, ZoneId zone, boolean colours) {
        Incident incident = answer.getIncident();
        List<String> lines = new ArrayList<>();
        lines.add(answer.hasIncident() ? incident.getSummary() : "the events show no failure");
        Details details = new Details(lines);
        incident.getWindowsFailoversList().forEach(failover -> details.line("windows", failover));
        if (incident.hasFirstSign()) {
            details.line("first sign", told(incident.getFirstSign(), zone));
        }
        if (incident.getWindowsFailoversCount() == 0) {
            incident.getProofsList().forEach(proof -> details.line("proof", told(proof, zone)));
        }
        incident.getOutagesList().stream()
                .filter(Outage::hasReplicaFailover)
                .forEach(outage -> details.line("recovery", told(outage.getReplicaFailover(), zone)));
        details.line("not clustered", String.join(", ", incident.getOtherVmsList()));
        incident.getToDoList().forEach(problem -> details.line("to do", problem));
        details.line("no answer from", String.join(", ", answer.getSilentNodesList()));
        Table outages = new Table()
                .column("VM")
                .column("STOPPED")
                .column("ON")
                .numbers("FOR")
                .column("BACK ON");
        for (Outage outage : incident.getOutagesList().stream()
                .sorted(Comparator.comparing(Outage::getVm, NameOrder::compare))
                .toList()) {
            outages.row(
                    outage.getVm(),
                    Quantities.date(outage.getSince(), zone),
                    outage.getSource(),
                    outage.hasLength() ? Quantities.duration(outage.getLength()) : "still down",
                    endingOf(outage));
        }
        if (!outages.isEmpty()) {
            lines.add("");
            lines.addAll(outages.lines(colours));
        }
        if (answer.hasIncident()) {
            lines.add("");
            lines.addAll(EventView.list(incident.getEventsList(), zone, colours));
        }
        return lines;
    }

    /** Returns where the VM recovered, or what happened to it instead. */
    private static String endingOf(Outage outage) {
        boolean isByPerson = outage.getEnding().equals(Ending.STOPPED.label())
                || outage.getEnding().equals(Ending.REMOVED.label());
        return isByPerson
                ? "(" + outage.getEnding() + (outage.hasEndedBy() ? " by " + outage.getEndedBy() : "") + ")"
                : outage.getTarget();
    }

    private static String told(Event event, ZoneId zone) {
        return Quantities.date(event.getAt(), zone) + "  " + event.getSubject() + ": " + event.getText();
    }

    /** Renders one row for each incident. */
    public static List<String> list(GetIncidentResponse answer, ZoneId zone, boolean colours) {
        Table table = new Table().column("TIME").column("INCIDENT").column("ID");
        answer.getPastList()
                .forEach(past -> table.row(Quantities.date(past.getAt(), zone), past.getSummary(), past.getId()));
        return table.isEmpty() ? show(answer, zone, colours) : table.lines(colours);
    }
}
