package io.drover.api;

import io.drover.api.events.EventJournal;
import io.drover.api.history.EventArchive;
import io.drover.api.history.NewestEvents;
import io.drover.model.NodeId;
import io.drover.model.TimeOrder;
import io.drover.model.event.EventKind;
import io.drover.platform.messages.Times;
import io.drover.proto.client.EventFilter;
import io.drover.proto.v1.ClusterServiceGrpc;
import io.drover.proto.v1.Event;
import io.drover.proto.v1.ListEventsRequest;
import io.drover.proto.v1.ListEventsResponse;
import io.drover.proto.v1.Severity;
import io.drover.proto.v1.WatchEventsRequest;
import io.drover.proto.v1.WatchEventsResponse;
import io.grpc.Channel;
import io.grpc.stub.ServerCallStreamObserver;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * Collects the cluster's events on demand. Each agent stores its own events and voters keep copies, so the
 * coordination service carries none of that load. Thread-safe.
 */
public final class EventFeed {
    private static final int LIMIT_DEFAULT = 100;
    private static final int LIMIT_MOST = 10_000;
    private static final Duration PEER_CALL = Duration.ofSeconds(2);

    private final NodeId self;
    private final EventJournal journal;
    private final EventArchive archive;
    private final InstantSource clock;
    private final Duration timeout;

    /** Short queries do not wait behind searches. Several run at once, because each waits for a silent node. */
    private final Turns shortGathered = new Turns(8);

    private final Turns shortOwn = new Turns(8);
    private final Turns longOwn = new Turns();
    private final Turns longGathered = new Turns();

    public EventFeed(NodeId self, EventJournal journal, EventArchive archive, InstantSource clock) {
        this(self, journal, archive, clock, PacedStream.STALL_TIMEOUT);
    }

    /** Takes a custom timeout for watchers that stop reading. */
    EventFeed(NodeId self, EventJournal journal, EventArchive archive, InstantSource clock, Duration timeout) {
        this.self = self;
        this.journal = journal;
        this.archive = archive;
        this.clock = clock;
        this.timeout = timeout;
    }

    /** Returns the newest events that pass the filters, from the journals and archives of all nodes that respond. */
    CompletionStage<ListEventsResponse> list(ListEventsRequest request, Map<NodeId, Channel> peers) {
        int limit = request.getLimit() == 0 ? LIMIT_DEFAULT : Math.min(LIMIT_MOST, Math.max(1, request.getLimit()));
        boolean isShort = isShort(request, limit);
        // The queues are separate, or two agents that query each other would deadlock.
        if (request.getLocalOnly() || Forwarding.isForwarded()) {
            Turns own = isShort ? shortOwn : longOwn;
            return own.compute(() -> ListEventsResponse.newBuilder()
                    .addAllEvents(local(request, limit).events().toList())
                    .build());
        }
        Turns gathered = isShort ? shortGathered : longGathered;
        return gathered.next(() -> gather(request, limit, peers));
    }

    private record Search(NewestEvents events, List<String> segments) {}

    private Search local(ListEventsRequest request, int limit) {
        EventFilter filter = new EventFilter(request);
        Instant horizon = request.hasSince() ? Times.fromProto(request.getSince()) : Instant.MIN;
        NewestEvents found = new NewestEvents(limit);
        List<String> segments = List.of();

        if (request.getIncludeCopies()) {
            Instant lacking = archive.lacksOwnFrom(horizon);
            segments = archive.search(request, found);
            // The journal's files are slow to read. Asked again, because the search may have found a segment damaged.
            horizon = TimeOrder.earlier(lacking, archive.lacksOwnFrom(horizon));
        }
        journal.latest(limit, horizon, event -> filter.test(EventCodec.toProto(event)))
                .forEach(event -> found.add(EventCodec.toProto(event)));
        return new Search(found, segments);
    }

    private CompletionStage<ListEventsResponse> gather(
            ListEventsRequest request, int limit, Map<NodeId, Channel> peers) {
        ListEventsRequest whole = request.toBuilder()
                .clearPageSize()
                .clearPageToken()
                .setLimit(limit)
                .setLocalOnly(true)
                .setIncludeCopies(true)
                .build();
        Search own = local(whole, limit);
        ListEventsRequest question = isShort(whole, limit) ? whole : remainder(whole, own);
        // Merge each response on arrival, so that only the newest events stay in memory at any cluster size.
        NewestEvents newest = own.events();
        return FanOut.ask(
                        peers.keySet(),
                        node -> Observers.call(
                                        Optional.ofNullable(peers.get(node)),
                                        ClusterServiceGrpc.getListEventsMethod(),
                                        question,
                                        PEER_CALL)
                                .thenAccept(theirs -> theirs.getEventsList().forEach(newest::add)))
                .thenApply(silent -> ListEventsResponse.newBuilder()
                        .addAllSilentNodes(silent)
                        .addAllEvents(newest.toList())
                        .build());
    }

    private static boolean isShort(ListEventsRequest request, int limit) {
        return limit <= EventJournal.IN_MEMORY && new EventFilter(request).isEmpty();
    }

    /** Asks only for what a search has not found, because each voter would send the same copies. */
    private static ListEventsRequest remainder(ListEventsRequest request, Search done) {
        ListEventsRequest.Builder rest = request.toBuilder().addAllSearchedSegments(done.segments());
        done.events().cutOff().map(Times::toProto).ifPresent(rest::setSince);
        return rest.build();
    }

    /** Streams new events from all currently reachable nodes until the caller cancels or stalls for too long. */
    void watch(
            WatchEventsRequest request,
            Supplier<Map<NodeId, Channel>> peers,
            ServerCallStreamObserver<WatchEventsResponse> out) {
        EventSubscription watch = new EventSubscription(new PacedStream<>(out, timeout), this::missing);
        int backlog = Math.min(LIMIT_MOST, Math.max(0, request.getBacklog()));
        if (!request.getLocalOnly() && !Forwarding.isForwarded()) {
            peers.get().values().forEach(peer -> watch.add(peer, backlog));
        }
        watch.begin(journal, backlog);
    }

    /** Returns a placeholder for dropped events. */
    private Event missing(long events) {
        return Event.newBuilder()
                .setAt(Times.toProto(clock.instant()))
                .setOrigin(self.value())
                .setSeverity(Severity.SEVERITY_WARNING)
                .setTopic("operation")
                .setKind(EventKind.OPERATION.label())
                .setSubject("events")
                .setText(events + " events are missing here: they came faster than they were read")
                .build();
    }
}
