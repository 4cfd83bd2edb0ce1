package io.drover.api;

import io.drover.engine.history.IncidentStory;
import io.drover.engine.history.Incidents;
import io.drover.engine.history.WindowsFailovers;
import io.drover.model.event.Event;
import io.drover.model.history.Incident;
import io.drover.model.history.Outage;
import io.drover.platform.messages.Times;
import io.drover.platform.messages.VmProtection;
import io.drover.proto.v1.GetStatusResponse;
import io.drover.proto.v1.PastIncident;
import io.drover.proto.v1.VmStatus;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Turns incidents into messages. Pure. */
final class IncidentResponses {
    private IncidentResponses() {}

    static PastIncident line(Incident incident) {
        return PastIncident.newBuilder()
                .setId(incident.id())
                .setAt(Times.toProto(Incidents.began(incident)))
                .setSummary(new IncidentStory(incident, List.of()).line())
                .build();
    }

    /**
     * Tells an incident.
     *
     * @param events all from its beginning on, oldest first
     * @param status the cluster as it is now
     */
    static io.drover.proto.v1.Incident of(Incident incident, List<Event> events, GetStatusResponse status) {
        IncidentStory story = new IncidentStory(incident, events);
        io.drover.proto.v1.Incident.Builder message = io.drover.proto.v1.Incident.newBuilder()
                .setId(incident.id())
                .setSummary(story.summary())
                .addAllOtherVms(story.otherVms())
                .addAllToDo(status.getProblemsList());
        story.firstSign().map(EventCodec::toProto).ifPresent(message::setFirstSign);
        story.proofs().forEach(proof -> message.addProofs(EventCodec.toProto(proof)));
        story.outages().forEach(told -> message.addOutages(of(told)));
        story.events().forEach(event -> message.addEvents(EventCodec.toProto(event)));
        if (VmProtection.isLeftToWindows(status)) {
            Set<String> noRoles = status.getVmsList().stream()
                    .filter(vm -> !vm.getWindowsRole())
                    .map(VmStatus::getName)
                    .collect(Collectors.toSet());
            message.addAllWindowsFailovers(WindowsFailovers.of(story, noRoles));
        }
        return message.build();
    }

    private static io.drover.proto.v1.Outage of(IncidentStory.Told told) {
        Outage outage = told.outage();
        io.drover.proto.v1.Outage.Builder message = io.drover.proto.v1.Outage.newBuilder()
                .setVm(outage.vm())
                .setSource(outage.host())
                .setTarget(outage.backOn())
                .setSince(Times.toProto(outage.since()))
                .setEnding(outage.ending().label());
        outage.until().ifPresent(end -> message.setLength(Times.toProto(Duration.between(outage.since(), end))));
        told.replicaFailover().map(EventCodec::toProto).ifPresent(message::setReplicaFailover);
        told.endedBy().ifPresent(message::setEndedBy);
        return message.build();
    }
}
