package io.drover.api.history;

import io.drover.api.EventCodec;
import io.drover.api.Observers;
import io.drover.api.events.EventFollower;
import io.drover.api.events.EventJournal;
import io.drover.engine.coordinator.failover.VoterChoice;
import io.drover.model.NodeId;
import io.drover.model.problem.RequestException;
import io.drover.proto.v1.Event;
import io.drover.proto.v1.GetEventSegmentRequest;
import io.drover.proto.v1.GetEventSegmentResponse;
import io.drover.proto.v1.HistoryServiceGrpc;
import io.drover.proto.v1.ListEventSegmentsRequest;
import io.drover.proto.v1.ListEventSegmentsResponse;
import io.grpc.Channel;
import io.grpc.Status;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fills the {@link EventArchive} from this node's journal and from the archives of other agents. Copies are copied in
 * turn, so events outlast both the host that recorded them and the voters of that time. Copies never enter the journal,
 * so followers and notification targets get each event only once.
 *
 * <p>Call it only from the single thread of its executor. That thread waits for the disk, but never for another node.
 */
public final class EventReplicator {
    private static final Duration CALL = Duration.ofSeconds(5);
    private static final int PEERS_PER_ROUND = 16;
    private static final int EVENTS_PER_BATCH = 2_000;
    private static final Logger LOG = LoggerFactory.getLogger(EventReplicator.class);

    private final EventJournal journal;
    private final EventArchive archive;
    private final Executor executor;
    private final Map<NodeId, Source> sources = new HashMap<>();
    private @Nullable EventFollower follower;
    private boolean isLoaded;
    private long round;

    public EventReplicator(EventJournal journal, EventArchive archive, Executor executor) {
        this.journal = journal;
        this.archive = archive;
        this.executor = executor;
    }

    /** Offers this node's new events to the other agents. The first call takes all that the journal has. */
    public void archiveOwnEvents() {
        if (!isLoaded) {
            archive.load();
            isLoaded = true;
        }
        try {
            for (List<Event> batch = nextBatch(); !batch.isEmpty(); batch = nextBatch()) {
                archive.addOwn(batch);
            }
        } catch (RequestException e) {
            LOG.debug("events: the journal cannot be followed yet: {}", e.toString());
        }
    }

    private List<Event> nextBatch() {
        EventFollower own = follower != null ? follower : journal.follow(Integer.MAX_VALUE, () -> {});
        follower = own;
        List<Event> batch = new ArrayList<>();
        while (batch.size() < EVENTS_PER_BATCH) {
            Optional<EventFollower.Notice> notice = own.poll();
            if (notice.isEmpty()) {
                break;
            }
            if (!(notice.get() instanceof EventFollower.Notice.Happened happened)) {
                // The follower has dropped events, which the journal's files still have.
                rewindJournal();
                break;
            }
            batch.add(EventCodec.toProto(happened.event()));
        }
        return batch;
    }

    private void rewindJournal() {
        if (follower != null) {
            follower.close();
            follower = null;
        }
    }

    /**
     * Saves what has arrived, and asks other agents for more. Voters copy. In a cluster so small that all nodes could
     * vote, the others copy too, because it may have only one voter.
     *
     * @param peers the other live agents
     * @param channels opens the channel to one; called only for those that are asked in this round
     */
    public void replicate(boolean isVoter, Set<NodeId> peers, Function<NodeId, Optional<Channel>> channels) {
        if (archive.takeLoss()) {
            sources.clear();
            rewindJournal();
        }
        archiveOwnEvents();
        archive.flush();
        sources.keySet().retainAll(peers);
        if (isVoter || peers.size() < VoterChoice.MOST) {
            round++;
            peers.forEach(node -> sources.computeIfAbsent(node, Source::new));
            sources.values().stream()
                    .filter(source -> source.copying.isDone())
                    .sorted(Comparator.comparingLong(source -> source.lastRound))
                    .limit(PEERS_PER_ROUND)
                    .forEach(source -> channels.apply(source.node).ifPresent(source::copy));
        }
    }

    /** The progress of copying from one agent. */
    private final class Source {
        private final NodeId node;

        /** Digests of its segments as they were merged. Without them, trimmed segments would be fetched forever. */
        private final Map<String, String> merged = new HashMap<>();

        private String knownDigest = "";
        private long lastRound;
        private CompletableFuture<Void> copying = CompletableFuture.completedFuture(null);

        Source(NodeId node) {
            this.node = node;
        }

        void copy(Channel agent) {
            lastRound = round;
            CompletableFuture<ListEventSegmentsResponse> listed = new CompletableFuture<>();
            HistoryServiceGrpc.newStub(agent)
                    .withDeadlineAfter(CALL)
                    .listEventSegments(
                            ListEventSegmentsRequest.newBuilder()
                                    .setKnownDigest(knownDigest)
                                    .build(),
                            Observers.completing(listed));
            copying = listed.thenComposeAsync(list -> fetchChanged(agent, list), executor)
                    .whenComplete((done, failure) -> {
                        if (failure != null) {
                            // Expected from a host that has just died, and from agents up to 0.4.0.
                            LOG.debug("events: cannot be copied from {}: {}", node, failure.toString());
                        }
                    });
        }

        private CompletableFuture<Void> fetchChanged(Channel agent, ListEventSegmentsResponse list) {
            CompletableFuture<Void> fetched = CompletableFuture.completedFuture(null);
            if (list.getDigest().equals(knownDigest)) {
                return fetched;
            }
            merged.keySet().retainAll(list.getSegmentsMap().keySet());
            Map<String, String> own = archive.digests();
            for (Map.Entry<String, String> segment : list.getSegmentsMap().entrySet()) {
                String name = segment.getKey();
                String digest = segment.getValue();
                if (!digest.equals(own.get(name)) && !digest.equals(merged.get(name))) {
                    fetched = fetched.thenCompose(previous -> fetch(agent, name, digest));
                }
            }
            return fetched.thenRun(() -> knownDigest = list.getDigest());
        }

        private CompletableFuture<Void> fetch(Channel agent, String name, String digest) {
            CompletableFuture<GetEventSegmentResponse> answer = new CompletableFuture<>();
            HistoryServiceGrpc.newStub(agent)
                    .withDeadlineAfter(CALL)
                    .getEventSegment(
                            GetEventSegmentRequest.newBuilder().setName(name).build(), Observers.completing(answer));
            return answer.thenAcceptAsync(
                    response -> {
                        if (response.getSegment().getEventsCount() == 0) {
                            // The agent may restore it with the same digest, so it must not count as merged.
                            throw Status.NOT_FOUND.withDescription(name).asRuntimeException();
                        }
                        archive.add(response.getSegment().getEventsList());
                        merged.put(name, digest);
                    },
                    executor);
        }
    }
}
