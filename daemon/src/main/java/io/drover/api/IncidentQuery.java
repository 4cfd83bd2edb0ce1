package io.drover.api;

import io.drover.api.history.HistoryQueries;
import io.drover.platform.messages.Times;
import io.drover.proto.v1.Event;
import io.drover.proto.v1.GetIncidentRequest;
import io.drover.proto.v1.GetIncidentResponse;
import io.drover.proto.v1.GetStatusResponse;
import io.drover.proto.v1.Incident;
import io.drover.proto.v1.ListEventsRequest;
import io.drover.proto.v1.ListEventsResponse;
import io.drover.proto.v1.ListHostOutagesRequest;
import io.drover.proto.v1.Severity;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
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

    CompletionStage<GetIncidentResponse> answer(GetIncidentRequest request, CompletionStage<GetStatusResponse> status) {
        Instant since = request.hasSince() ? Times.fromProto(request.getSince()) : Instant.MIN;
        Instant until = request.hasUntil() ? Times.fromProto(request.getUntil()) : Instant.MAX;
        ListEventsRequest.Builder warnings = ListEventsRequest.newBuilder().setLeastSeverity(Severity.SEVERITY_WARNING);
        ListHostOutagesRequest.Builder lost = ListHostOutagesRequest.newBuilder();
        if (request.hasUntil()) {
            warnings.setUntil(Times.toProto(until.plus(AFTERMATH)));
            lost.setUntil(warnings.getUntil());
        }
        CompletionStage<RecordedOutages> recorded =
                history.hostOutages(lost.build()).thenApply(RecordedOutages::new);
        CompletionStage<ListEventsResponse> listed = list(warnings);
        return recorded.thenCompose(outages -> listed.thenCompose(found -> {
            GetIncidentResponse.Builder answer =
                    GetIncidentResponse.newBuilder().addAllSilentNodes(found.getSilentNodesList());
            List<Event> bad = outages.addTo(found.getEventsList());
            List<Incidents.Span> spans = Incidents.find(bad, outages, since, until);
            spans.stream().limit(LISTED_MAX).forEach(span -> answer.addPast(Incidents.line(span, bad)));
            return spans.stream()
                    .findFirst()
                    .map(span -> tell(span, outages, status).thenApply(answer::setIncident))
                    .orElseGet(() -> CompletableFuture.completedStage(answer))
                    .thenCombine(status, IncidentQuery::withAbsentNodes);
        }));
    }

    private static GetIncidentResponse withAbsentNodes(GetIncidentResponse.Builder answer, GetStatusResponse status) {
        status.getNodesList().stream()
                .filter(node -> node.getGrpcAddress().isEmpty()
                        && !answer.getSilentNodesList().contains(node.getName()))
                .forEach(node -> answer.addSilentNodes(node.getName()));
        return answer.build();
    }

    private CompletionStage<Incident> tell(
            Incidents.Span span, RecordedOutages outages, CompletionStage<GetStatusResponse> status) {
        return list(ListEventsRequest.newBuilder()
                        .setSince(Times.toProto(span.needsFrom()))
                        .setUntil(Times.toProto(span.last().plus(AFTERMATH))))
                .thenCombine(
                        status, (all, now) -> Incidents.tell(span, outages.addTo(all.getEventsList()), outages, now));
    }

    private CompletionStage<ListEventsResponse> list(ListEventsRequest.Builder request) {
        return events.list(request.setLimit(EVENTS_MAX).build(), cluster.peers());
    }
}
