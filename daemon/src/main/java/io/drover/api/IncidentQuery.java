package io.drover.api;

import static io.drover.api.AnswerThreads.await;

import io.drover.api.history.HistoryQueries;
import io.drover.engine.history.Incidents;
import io.drover.model.event.Event;
import io.drover.model.history.Incident;
import io.drover.model.history.RecordedOutages;
import io.drover.platform.messages.Times;
import io.drover.proto.v1.GetIncidentRequest;
import io.drover.proto.v1.GetIncidentResponse;
import io.drover.proto.v1.GetStatusResponse;
import io.drover.proto.v1.ListEventsRequest;
import io.drover.proto.v1.ListEventsResponse;
import io.drover.proto.v1.ListHostOutagesRequest;
import io.drover.proto.v1.Severity;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** Gathers the events that {@link Incidents} needs. Any node can, also without a coordinator. */
final class IncidentQuery {
    private static final int EVENTS_MAX = 10_000;
    private static final int LISTED_MAX = 100;

    /** An incident may go on past the end of the period, and its VMs may return much later. */
    private static final Duration AFTERMATH = Duration.ofHours(6);

    private final ClusterAccess cluster;
    private final EventFeed events;

    private final HistoryQueries history;

    IncidentQuery(ClusterAccess cluster, EventFeed events, HistoryQueries history) {
        this.history = history;
        this.cluster = cluster;
        this.events = events;
    }

    /** Returns the incidents of a period, and tells one of them in full. Blocks. */
    GetIncidentResponse answer(GetIncidentRequest request, CompletionStage<GetStatusResponse> status) {
        Instant since = request.hasSince() ? Times.fromProto(request.getSince()) : Instant.MIN;
        Instant until = request.hasUntil() ? Times.fromProto(request.getUntil()) : Instant.MAX;
        ListEventsRequest.Builder warnings = ListEventsRequest.newBuilder().setLeastSeverity(Severity.SEVERITY_WARNING);
        ListHostOutagesRequest.Builder lost = ListHostOutagesRequest.newBuilder();
        if (request.hasUntil()) {
            warnings.setUntil(Times.toProto(until.plus(AFTERMATH)));
            lost.setUntil(warnings.getUntil());
        }
        CompletionStage<ListEventsResponse> listed = list(warnings);
        RecordedOutages outages = await(history.hostOutages(lost.build()));
        ListEventsResponse found = await(listed);
        List<Incident> incidents = Incidents.find(read(found), outages).stream()
                .filter(each -> Incidents.overlaps(each, since, until))
                .toList();
        GetIncidentResponse.Builder answer =
                GetIncidentResponse.newBuilder().addAllSilentNodes(found.getSilentNodesList());
        incidents.stream().limit(LISTED_MAX).map(IncidentResponses::line).forEach(answer::addPast);
        incidents.stream()
                .filter(each -> request.getId().isEmpty() || each.ids().contains(request.getId()))
                .findFirst()
                .ifPresent(told -> answer.setIncident(IncidentResponses.of(told, eventsAround(told), await(status))));
        return withAbsentNodes(answer, await(status));
    }

    private static List<Event> read(ListEventsResponse found) {
        return found.getEventsList().stream()
                .flatMap(event -> EventCodec.fromProto(event).stream())
                .toList();
    }

    private static GetIncidentResponse withAbsentNodes(GetIncidentResponse.Builder answer, GetStatusResponse status) {
        status.getNodesList().stream()
                .filter(node -> node.getGrpcAddress().isEmpty()
                        && !answer.getSilentNodesList().contains(node.getName()))
                .forEach(node -> answer.addSilentNodes(node.getName()));
        return answer.build();
    }

    private List<Event> eventsAround(Incident incident) {
        return read(await(list(ListEventsRequest.newBuilder()
                .setSince(Times.toProto(Incidents.began(incident)))
                .setUntil(Times.toProto(Incidents.lastFailure(incident).plus(AFTERMATH))))));
    }

    private CompletionStage<ListEventsResponse> list(ListEventsRequest.Builder request) {
        return events.list(request.setLimit(EVENTS_MAX).build(), cluster.peers());
    }
}
