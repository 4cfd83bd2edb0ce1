package io.drover.api.history;

import com.google.protobuf.Timestamp;
import io.drover.api.ClusterAccess;
import io.drover.api.FanOut;
import io.drover.api.Observers;
import io.drover.api.Turns;
import io.drover.codec.HistoryCodec;
import io.drover.engine.history.ShiftIndex;
import io.drover.model.NodeId;
import io.drover.platform.messages.Times;
import io.drover.proto.v1.HistoryServiceGrpc;
import io.drover.proto.v1.ListWatchesRequest;
import io.drover.proto.v1.ShiftPeriod;
import java.lang.ref.SoftReference;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Predicate;

/** Keeps the shifts of all agents in a {@link ShiftIndex}, so that a query fetches only what is new. Thread-safe. */
final class GatheredShifts {
    private static final Duration CALL = Duration.ofSeconds(3);

    /** The index then begins anew, and so forgets the shifts and VMs that the agents have deleted. */
    private static final Duration LIFETIME = Duration.ofDays(1);

    private final ClusterAccess cluster;
    private final Predicate<NodeId> isCopied;
    private final InstantSource clock;
    private final Optional<Duration> horizon;

    /** Guards the fields below. Within one turn, the answers of several agents lock the index. */
    private final Turns turns = new Turns();

    private SoftReference<ShiftIndex> kept = new SoftReference<>(null);
    private Instant expiresAt = Instant.MIN;
    private List<String> lastSilent = List.of();

    /**
     * Begins without shifts.
     *
     * @param isCopied whether this node has all shifts of another, which is then not asked
     * @param horizon older shifts are not fetched
     */
    GatheredShifts(ClusterAccess cluster, Predicate<NodeId> isCopied, InstantSource clock, Optional<Duration> horizon) {
        this.horizon = horizon;
        this.isCopied = isCopied;
        this.cluster = cluster;
        this.clock = clock;
    }

    /**
     * Fetches new shifts, and then answers a question. Questions run one at a time.
     *
     * @param keepers the nodes to ask beside this one. A new index asks all, because former voters keep their shifts
     * @param enoughUntil nobody is asked if the index reaches this time already
     * @param question also gets the keepers that have not answered
     */
    <T> CompletionStage<T> read(
            Set<NodeId> keepers, Instant enoughUntil, BiFunction<ShiftIndex, List<String>, T> question) {
        return turns.next(() -> {
            ShiftIndex old = clock.instant().isBefore(expiresAt) ? kept.get() : null;
            if (old != null
                    && old.end().filter(end -> !end.isBefore(enoughUntil)).isPresent()) {
                return CompletableFuture.completedStage(question.apply(old, lastSilent));
            }
            ShiftIndex index = old != null ? old : new ShiftIndex();
            Set<NodeId> asked = new TreeSet<>(keepers);
            asked.add(cluster.self());
            if (old == null) {
                asked.addAll(cluster.peers().keySet());
                kept = new SoftReference<>(index);
                expiresAt = clock.instant().plus(LIFETIME);
            }
            asked.removeIf(isCopied);
            return fetch(asked, index).thenApply(silent -> {
                lastSilent = silent.stream()
                        .map(NodeId::new)
                        .filter(node -> keepers.contains(node) || node.equals(cluster.self()))
                        .map(NodeId::value)
                        .toList();
                return question.apply(index, lastSilent);
            });
        });
    }

    /** The nodes have mostly the same shifts, so those with more than one page send the rest one after the other. */
    private CompletionStage<List<String>> fetch(Set<NodeId> nodes, ShiftIndex index) {
        Turns longFetches = new Turns();
        Timestamp first = Times.toProto(horizon.map(clock.instant()::minus).orElse(Instant.EPOCH));
        return FanOut.ask(
                nodes,
                node -> fetchPage(node, first, index)
                        .thenCompose(next -> next.isEmpty()
                                ? CompletableFuture.<Void>completedStage(null)
                                : longFetches.next(() -> fetchRest(node, next, index))));
    }

    private CompletionStage<Void> fetchRest(NodeId node, Optional<Timestamp> after, ShiftIndex index) {
        return after.isEmpty()
                ? CompletableFuture.completedStage(null)
                : fetchPage(node, after.get(), index).thenCompose(next -> fetchRest(node, next, index));
    }

    /** Completes with the start of the next page, if there is one. */
    private CompletionStage<Optional<Timestamp>> fetchPage(NodeId node, Timestamp after, ShiftIndex index) {
        ListWatchesRequest.Builder request = ListWatchesRequest.newBuilder().setAfter(after);
        synchronized (index) {
            index.known()
                    .forEach(period -> request.addKnown(ShiftPeriod.newBuilder()
                            .setSince(Times.toProto(period.from()))
                            .setUntil(Times.toProto(period.to()))));
        }
        return Observers.call(cluster.agent(node), HistoryServiceGrpc.getListWatchesMethod(), request.build(), CALL)
                .thenApply(page -> {
                    synchronized (index) {
                        page.getShiftsList().forEach(shift -> index.put(HistoryCodec.fromProto(shift)));
                    }
                    return page.getMore()
                            ? Optional.of(
                                    page.getShifts(page.getShiftsCount() - 1).getUntil())
                            : Optional.empty();
                });
    }
}
