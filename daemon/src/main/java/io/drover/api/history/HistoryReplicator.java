package io.drover.api.history;

import io.drover.api.EventCodec;
import io.drover.api.Observers;
import io.drover.api.events.EventFollower;
import io.drover.api.events.EventJournal;
import io.drover.model.NodeId;
import io.drover.model.node.VoterSet;
import io.drover.model.problem.RequestException;
import io.drover.proto.v1.Event;
import io.drover.proto.v1.GetEventSegmentRequest;
import io.drover.proto.v1.HistoryServiceGrpc;
import io.drover.proto.v1.ListEventSegmentsRequest;
import io.drover.proto.v1.ListEventSegmentsResponse;
import io.grpc.Channel;
import io.grpc.Status;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.BiPredicate;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Copies events and shifts from other agents, and this node's journal into the {@link EventArchive}. Copies are copied
 * in turn, so a history outlasts both the host that recorded it and the voters of that time. Copies never enter the
 * journal, so followers and notification targets get each event only once.
 *
 * <p>Call it only from the single thread of its executor. That thread waits for the disk, but never for another node.
 */
public final class HistoryReplicator {
    private static final Duration CALL = Duration.ofSeconds(5);
    private static final int PEERS_PER_ROUND = 16;
    private static final int EVENTS_PER_BATCH = 2_000;

    /** A year of shifts must not hold up an agent's newest events. */
    private static final int SEGMENTS_PER_ROUND = 64;

    private static final Logger LOG = LoggerFactory.getLogger(HistoryReplicator.class);

    private final EventJournal journal;
    private final EventArchive archive;
    private final ShiftFolder shifts;
    private final Set<NodeId> copiedPeers;
    private final Executor executor;
    private final Map<NodeId, Source> sources = new HashMap<>();
    private @Nullable EventFollower follower;
    private boolean isLoaded;
    private long round;

    /** Keeps {@code copiedPeers} equal to the agents whose shifts this node has completely. */
    HistoryReplicator(
            EventJournal journal,
            EventArchive archive,
            ShiftFolder shifts,
            Set<NodeId> copiedPeers,
            Executor executor) {
        this.shifts = shifts;
        this.copiedPeers = copiedPeers;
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
        shifts.refresh();
        boolean copies = isVoter || peers.size() < VoterSet.MOST;
        if (shifts.takeLoss() || !copies) {
            sources.clear();
        }
        sources.keySet().retainAll(peers);
        copiedPeers.retainAll(sources.keySet());
        if (copies) {
            round++;
            peers.forEach(node -> sources.computeIfAbsent(node, Source::new));
            sources.values().stream()
                    .filter(source -> source.copying.isDone())
                    // If the coordinator dies, the outage of its VMs is dated from the last copy of its shift.
                    .sorted(Comparator.comparingLong(source -> source.isCoordinator ? -1 : source.lastRound))
                    .limit(PEERS_PER_ROUND)
                    .forEach(source -> channels.apply(source.node).ifPresent(source::copy));
        }
    }

    /** The progress of copying from one agent. */
    private final class Source {
        private final NodeId node;
        private final Progress ofEvents = new Progress(archive::lacks);
        private final Progress ofShifts = new Progress(shifts::lacks);
        private long lastRound;
        private boolean isCoordinator;
        private CompletableFuture<Void> copying = CompletableFuture.completedFuture(null);

        Source(NodeId node) {
            this.node = node;
        }

        void copy(Channel agent) {
            lastRound = round;
            ListEventSegmentsRequest request = ListEventSegmentsRequest.newBuilder()
                    .setKnownDigest(ofEvents.knownDigest)
                    .setKnownShiftsDigest(ofShifts.knownDigest)
                    .build();
            copying = Observers.call(Optional.of(agent), HistoryServiceGrpc.getListEventSegmentsMethod(), request, CALL)
                    .thenComposeAsync(list -> fetchChanged(agent, list), executor)
                    .whenComplete((done, failure) -> {
                        if (failure != null) {
                            copiedPeers.remove(node);
                            // Expected from a host that has just died.
                            LOG.debug("history: cannot be copied from {}: {}", node, failure.toString());
                        }
                    })
                    .toCompletableFuture();
        }

        private CompletionStage<Void> fetchChanged(Channel agent, ListEventSegmentsResponse list) {
            isCoordinator = list.hasCurrentShift();
            if (isCoordinator) {
                shifts.extend(list.getCurrentShift(), false);
            }
            SegmentList theirs = new SegmentList(list.getShiftsDigest(), list.getShiftsMap());
            noteWhetherCopied(theirs);
            return ofEvents.fetchChanged(agent, new SegmentList(list.getDigest(), list.getSegmentsMap()))
                    .thenCompose(events -> ofShifts.fetchChanged(agent, theirs))
                    .thenRun(() -> noteWhetherCopied(theirs));
        }

        /** An agent that is starting has shifts, but lists none. */
        private void noteWhetherCopied(SegmentList theirs) {
            if (!theirs.digest().isEmpty() && theirs.digest().equals(ofShifts.knownDigest)) {
                copiedPeers.add(node);
            } else {
                copiedPeers.remove(node);
            }
        }
    }

    /** The progress of copying one kind of segment from one agent. */
    private final class Progress {
        private final BiPredicate<String, String> lacks;

        /** Digests of its segments as they were merged. Without them, trimmed segments would be fetched forever. */
        private final Map<String, String> merged = new HashMap<>();

        private String knownDigest = "";

        /** Takes the test whether this node lacks a segment, by name and digest. */
        Progress(BiPredicate<String, String> lacks) {
            this.lacks = lacks;
        }

        CompletionStage<Void> fetchChanged(Channel agent, SegmentList list) {
            CompletionStage<Void> fetched = CompletableFuture.completedStage(null);
            if (list.digest().equals(knownDigest)) {
                return fetched;
            }
            merged.keySet().retainAll(list.segments().keySet());
            List<Map.Entry<String, String>> wanted =
                    new ArrayList<>(list.segments().entrySet());
            wanted.removeIf(each ->
                    each.getValue().equals(merged.get(each.getKey())) || !lacks.test(each.getKey(), each.getValue()));
            // Agents have mostly the same segments, and should not all send the same ones.
            Collections.shuffle(wanted);
            for (Map.Entry<String, String> each : wanted.subList(0, Math.min(wanted.size(), SEGMENTS_PER_ROUND))) {
                fetched = fetched.thenCompose(previous -> fetch(agent, each.getKey(), each.getValue()));
            }
            return wanted.size() > SEGMENTS_PER_ROUND ? fetched : fetched.thenRun(() -> knownDigest = list.digest());
        }

        private CompletionStage<Void> fetch(Channel agent, String name, String digest) {
            GetEventSegmentRequest request =
                    GetEventSegmentRequest.newBuilder().setName(name).build();
            return Observers.call(Optional.of(agent), HistoryServiceGrpc.getGetEventSegmentMethod(), request, CALL)
                    .thenAcceptAsync(
                            response -> {
                                if (response.hasShift()) {
                                    shifts.add(response.getShift());
                                } else if (response.getSegment().getEventsCount() > 0) {
                                    archive.add(response.getSegment().getEventsList());
                                } else {
                                    // The agent may restore it with the same digest, so it must not count as merged.
                                    throw Status.NOT_FOUND.withDescription(name).asRuntimeException();
                                }
                                merged.put(name, digest);
                            },
                            executor);
        }
    }
}
