package io.drover.api.history;

import io.drover.api.ClusterAccess;
import io.drover.api.FanOut;
import io.drover.api.Observers;
import io.drover.codec.HistoryCodec;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.history.NamedLogs;
import io.drover.engine.history.ShiftIndex;
import io.drover.model.NodeId;
import io.drover.model.TimeOrder;
import io.drover.model.history.HostLog;
import io.drover.platform.messages.Times;
import io.drover.platform.polling.MonotonicClock;
import io.drover.proto.v1.GetGuestLogRequest;
import io.drover.proto.v1.HistoryServiceGrpc;
import java.time.Duration;
import java.time.Instant;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Supplier;

/** Fetches the hosts' logs for a node without a coordinator, so that it can tell what has happened since the last shift. */
final class UnstoredLogs {
    private static final Duration CALL = Duration.ofSeconds(2);

    private final HostLog logs;
    private final Instant polledAt;

    private UnstoredLogs(HostLog logs, Instant polledAt) {
        this.logs = logs;
        this.polledAt = polledAt;
    }

    /** Asks every node that may answer. A coordinator asks none, because its shift has the logs. */
    static CompletionStage<UnstoredLogs> fetch(ClusterAccess cluster, ClusterView view) {
        if (cluster.coordinates()) {
            return CompletableFuture.completedStage(none());
        }
        Queue<HostLog> logs = new ConcurrentLinkedQueue<>();
        Queue<Instant> polls = new ConcurrentLinkedQueue<>();
        Instant askedAt = view.now();
        long start = MonotonicClock.SYSTEM.nanos();
        Set<NodeId> asked = new TreeSet<>(cluster.peers().keySet());
        asked.add(cluster.self());
        return FanOut.ask(
                        asked,
                        node -> Observers.call(
                                        cluster.agent(node),
                                        HistoryServiceGrpc.getGetGuestLogMethod(),
                                        GetGuestLogRequest.getDefaultInstance(),
                                        CALL)
                                .thenAccept(log -> {
                                    Instant now = askedAt.plus(MonotonicClock.SYSTEM.since(start));
                                    Duration offset = Duration.between(Times.fromProto(log.getNow()), now);
                                    logs.add(HistoryCodec.log(log.getRunsList(), log.getLossesList())
                                            .receivedFrom(node, offset));
                                    polls.add(Times.fromProto(log.getPolledAt()).plus(offset));
                                }))
                .thenApply(_ -> new UnstoredLogs(
                        NamedLogs.of(logs, view),
                        TimeOrder.earlier(askedAt, polls.stream().reduce(Instant.EPOCH, TimeOrder::later))));
    }

    static UnstoredLogs none() {
        return new UnstoredLogs(HostLog.EMPTY, Instant.EPOCH);
    }

    /** Answers a question about an index as if it had these logs. */
    <T> T in(ShiftIndex index, Supplier<T> question) {
        return index.with(logs, polledAt, question);
    }
}
