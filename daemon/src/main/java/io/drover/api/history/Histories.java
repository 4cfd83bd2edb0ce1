package io.drover.api.history;

import io.drover.api.AnswerThreads;
import io.drover.api.ClusterAccess;
import io.drover.api.Observers;
import io.drover.api.Turns;
import io.drover.api.events.EventJournal;
import io.drover.codec.HistoryCodec;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.history.GuestLog;
import io.drover.engine.history.ShiftRecorder;
import io.drover.model.NodeId;
import io.drover.model.history.LostGuest;
import io.drover.model.problem.RecordedFailover;
import io.drover.model.report.GuestPoll;
import io.drover.model.report.NodeReport;
import io.drover.model.windows.WindowsCluster;
import io.drover.platform.messages.Times;
import io.drover.proto.v1.GetEventSegmentRequest;
import io.drover.proto.v1.GetEventSegmentResponse;
import io.drover.proto.v1.GetGuestLogRequest;
import io.drover.proto.v1.GetGuestLogResponse;
import io.drover.proto.v1.HistoryServiceGrpc;
import io.drover.proto.v1.ListEventSegmentsRequest;
import io.drover.proto.v1.ListEventSegmentsResponse;
import io.drover.proto.v1.ListHostOutagesRequest;
import io.drover.proto.v1.ListHostOutagesResponse;
import io.drover.proto.v1.ListLoadRequest;
import io.drover.proto.v1.ListLoadResponse;
import io.drover.proto.v1.ListWatchesRequest;
import io.drover.proto.v1.ListWatchesResponse;
import io.grpc.Channel;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps this agent's histories, and serves them to the others. The coordinator records the VMs in shifts, and the voters
 * copy those, so the history outlasts any one host. Thread-safe.
 */
public final class Histories extends HistoryServiceGrpc.HistoryServiceImplBase implements AutoCloseable {
    private static final Duration CALL = Duration.ofSeconds(2);

    /** How often the coordinator reads new shifts ahead of a query. A year of a large cluster takes many seconds. */
    private static final Duration PREPARE_EVERY = Duration.ofSeconds(30);

    private static final Logger LOG = LoggerFactory.getLogger(Histories.class);

    private final ClusterAccess cluster;
    private final InstantSource clock;
    private final InstantSource wall;
    private final ShiftFolder shifts;
    private final LoadFolder load;
    private final GuestLogFile guests;
    private final EventArchive events;

    /** The agents whose shifts the replicator has copied completely. */
    private final Set<NodeId> copiedPeers = ConcurrentHashMap.newKeySet();

    /** If the disk hangs, the voters' repeated calls block only one thread. */
    private final Turns segmentReads = new Turns();

    private final Turns watchReads = new Turns();
    private final Turns loadReads = new Turns();
    private final HistoryQueries queries;
    private final RecentFailovers failovers;
    private volatile Instant prepareAt = Instant.MIN;
    private final ShiftRecorder recorder = new ShiftRecorder();

    /** The results of calls, which the next poll passes to the recorder on its thread. */
    private final Queue<Runnable> answers = new ConcurrentLinkedQueue<>();

    /**
     * Opens the histories.
     *
     * @param clock the agent's clock, for waits and for the times of its polls
     * @param wall the clock for dates
     */
    public Histories(
            Path dataDirectory,
            String bootId,
            EventArchive events,
            ClusterAccess cluster,
            InstantSource clock,
            InstantSource wall) {
        this.wall = wall;
        this.events = events;
        this.cluster = cluster;
        this.clock = clock;
        this.shifts = new ShiftFolder(dataDirectory.resolve("availability"), clock);
        this.guests = new GuestLogFile(dataDirectory.resolve("availability"), bootId);
        this.load = new LoadFolder(dataDirectory.resolve("load"));
        this.queries = new HistoryQueries(cluster, copiedPeers::contains, clock);
        this.failovers = new RecentFailovers(cluster, copiedPeers::contains, wall);
    }

    /** Creates the replicator of these histories. There must be only one. */
    public HistoryReplicator replicator(EventJournal journal, Executor executor) {
        return new HistoryReplicator(journal, events, shifts, copiedPeers, executor);
    }

    public HistoryQueries queries() {
        return queries;
    }

    /** Returns the failovers of the last days, as this node last read them as the coordinator. Does not block. */
    public List<RecordedFailover> recentFailovers() {
        return failovers.get();
    }

    /**
     * Brings the histories up to date. One thread calls it each second, and is blocked.
     *
     * @param own this node's latest report
     */
    public void tend(boolean isVoter, Optional<NodeReport> own) {
        own.ifPresent(report -> load.add(report, wall.instant()));
        try {
            if (cluster.coordinates()) {
                ClusterView view = cluster.withView(Function.identity())
                        .toCompletableFuture()
                        .orTimeout(CALL.toMillis(), TimeUnit.MILLISECONDS)
                        .join();
                poll(view);
                prepareQueries(view);
            }
        } catch (CompletionException | StatusRuntimeException e) {
            LOG.debug("availability: the coordinator is not seen: {}", e.toString());
        }
    }

    /** See {@link GuestLog#add}. Call it each second, on another thread than {@link #tend}, which waits for the network. */
    public void addPoll(GuestPoll poll, Optional<Instant> bootedAt) {
        guests.add(poll, bootedAt);
    }

    /** See {@link GuestLog#follow}. Call it like {@link #addPoll}. */
    public void followWindows(WindowsCluster windows) {
        guests.follow(windows);
    }

    /** Records that a role has gone down with another host. It may wait for the disk. */
    public void addLoss(LostGuest loss) {
        guests.add(loss);
    }

    private void poll(ClusterView view) {
        Duration offset = Duration.between(clock.instant(), view.now());
        while (!answers.isEmpty()) {
            answers.remove().run();
        }
        recorder.poll(view, view.now()).map(HistoryCodec::toProto).ifPresent(shift -> {
            shifts.extend(shift, true);
            failovers.follow(shift, view.voters().members());
        });
        for (NodeId host : recorder.dueLogs()) {
            cluster.agent(host).ifPresentOrElse(agent -> fetchLog(host, agent, offset), () -> recorder.logFailed(host));
        }
    }

    /** A new coordinator waits, because it probably has a failover to do first. */
    private void prepareQueries(ClusterView view) {
        if (view.now().isAfter(view.since().plus(PREPARE_EVERY))
                && clock.instant().isAfter(prepareAt)) {
            prepareAt = Instant.MAX;
            queries.hostOutagesAsCoordinator(ListHostOutagesRequest.getDefaultInstance())
                    .whenComplete(
                            (outages, failure) -> prepareAt = clock.instant().plus(PREPARE_EVERY));
        }
    }

    private void fetchLog(NodeId host, Channel agent, Duration offset) {
        CompletableFuture<GetGuestLogResponse> answer = new CompletableFuture<>();
        HistoryServiceGrpc.newStub(agent)
                .withDeadlineAfter(CALL)
                .getGuestLog(GetGuestLogRequest.getDefaultInstance(), Observers.completing(answer));
        var _ = answer.whenComplete((log, failure) -> {
            Instant receivedAt = clock.instant().plus(offset);
            answers.add(
                    failure == null
                            ? () -> recorder.addLog(
                                    host,
                                    HistoryCodec.log(log.getRunsList(), log.getLossesList()),
                                    Duration.between(Times.fromProto(log.getNow()), receivedAt))
                            : () -> recorder.logFailed(host));
        });
    }

    @Override
    public void listWatches(ListWatchesRequest request, StreamObserver<ListWatchesResponse> out) {
        Observers.answer(
                watchReads.compute(() -> shifts.after(Times.fromProto(request.getAfter()), request.getKnownList())),
                out);
    }

    @Override
    public void listHostOutages(ListHostOutagesRequest request, StreamObserver<ListHostOutagesResponse> out) {
        Observers.answer(queries.hostOutagesAsCoordinator(request).thenApply(HistoryCodec::toProto), out);
    }

    @Override
    public void getGuestLog(GetGuestLogRequest request, StreamObserver<GetGuestLogResponse> out) {
        Observers.answer(CompletableFuture.supplyAsync(this::ownLog, AnswerThreads::start), out);
    }

    private GetGuestLogResponse ownLog() {
        GuestLog.Stored own = guests.stored();
        return GetGuestLogResponse.newBuilder()
                .addAllRuns(HistoryCodec.runs(own.log()))
                .addAllLosses(HistoryCodec.losses(own.log()))
                .setPolledAt(Times.toProto(own.polledAt()))
                .setNow(Times.toProto(clock.instant()))
                .build();
    }

    @Override
    public void listLoad(ListLoadRequest request, StreamObserver<ListLoadResponse> out) {
        Observers.answer(
                loadReads.compute(() -> ListLoadResponse.newBuilder()
                        .addAllPoints(load.lastDay(request.getVm(), wall.instant()))
                        .build()),
                out);
    }

    @Override
    public void listEventSegments(ListEventSegmentsRequest request, StreamObserver<ListEventSegmentsResponse> out) {
        SegmentList segments = SegmentList.of(events.digests());
        ListEventSegmentsResponse.Builder answer = ListEventSegmentsResponse.newBuilder()
                .setDigest(segments.digest())
                .putAllSegments(segments.unlessKnown(request.getKnownDigest()));
        if (request.hasKnownShiftsDigest()) {
            shifts.offered()
                    .ifPresent(list -> answer.setShiftsDigest(list.digest())
                            .putAllShifts(list.unlessKnown(request.getKnownShiftsDigest())));
            shifts.own().ifPresent(answer::setCurrentShift);
        }
        Observers.answer(CompletableFuture.completedStage(answer.build()), out);
    }

    @Override
    public void getEventSegment(GetEventSegmentRequest request, StreamObserver<GetEventSegmentResponse> out) {
        Observers.answer(segmentReads.compute(() -> segment(request.getName())), out);
    }

    private GetEventSegmentResponse segment(String name) {
        GetEventSegmentResponse.Builder answer = GetEventSegmentResponse.newBuilder();
        shifts.read(name).ifPresentOrElse(answer::setShift, () -> answer.setSegment(events.segment(name)));
        return answer.build();
    }

    @Override
    public void close() {
        shifts.close();
        guests.close();
    }
}
