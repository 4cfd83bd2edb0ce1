package io.drover.api.http;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import io.drover.platform.polling.MonotonicClock;
import io.drover.proto.v1.GetStatusResponse;
import io.drover.proto.v1.NodeStatus;
import java.io.IOException;
import java.lang.ref.SoftReference;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import tools.jackson.databind.node.ObjectNode;

/** Streams the status to open pages. They share one copy, so that more viewers cost the coordinator nothing. Thread-safe. */
final class LiveStatus {
    private static final Duration EVERY = Duration.ofMillis(500);

    /** A status that is slow to get is asked for this many times less often. */
    private static final int RESTRAINT = 4;

    private static final int OTHERS_MAX = 5;
    private static final Pattern ADDRESS = Pattern.compile("[\\w.-]+:[0-9]+");

    private final Supplier<GetStatusResponse> source;
    private final LongSupplier nanoTime;

    /** What each page had when its stream ended, by the id of the last event. */
    private final Cache<String, ObjectNode> ended =
            CacheBuilder.newBuilder().maximumSize(32).softValues().build();

    private SoftReference<GetStatusResponse> latest = new SoftReference<>(null);
    private long outdatedAt;

    LiveStatus(Supplier<GetStatusResponse> source, LongSupplier nanoTime) {
        this.source = source;
        this.nanoTime = nanoTime;
    }

    /**
     * Sends the selection, and then what changes, until the server's time limit. The browser then connects again by itself.
     *
     * @param lastId of the last event that the browser has, so that it need not get the selection again
     */
    void stream(Selection selection, Visitor visitor, String scheme, Optional<String> lastId, Page.Events events)
            throws IOException {
        long end = nanoTime.getAsLong() + PageServer.ANSWER_LIMIT.toNanos();
        ObjectNode sent = lastId.map(ended.asMap()::remove).orElse(null);
        String id;
        do {
            GetStatusResponse status = status();
            ObjectNode tree = selection
                    .of(status)
                    .put("role", visitor.role().toString())
                    .put("limit", visitor.limit())
                    .put("name", visitor.name())
                    .put("hasLogin", visitor.hasLogin());
            others(status, scheme).forEach(tree.putArray("others")::add);
            id = UUID.randomUUID().toString();
            events.send(
                    sent == null ? "message" : "changes", id, sent == null ? tree : JsonChanges.between(sent, tree));
            sent = tree;
        } while (MonotonicClock.SYSTEM.sleep(EVERY) && nanoTime.getAsLong() - end < 0);
        ended.put(id, sent);
    }

    synchronized GetStatusResponse status() {
        GetStatusResponse status = latest.get();
        long begun = nanoTime.getAsLong();
        if (status == null || begun - outdatedAt >= 0) {
            status = source.get();
            long now = nanoTime.getAsLong();
            latest = new SoftReference<>(status);
            outdatedAt = now
                    + Math.min(Math.max(EVERY.toNanos() / 2, RESTRAINT * (now - begun)), RESTRAINT * EVERY.toNanos());
        }
        return status;
    }

    /** Returns the origins of a few other agents' pages, which a page turns to when its own agent is lost. */
    static List<String> others(GetStatusResponse status, String scheme) {
        // Where every host serves on its own loopback, the same address names them all.
        Set<String> own = status.getNodesList().stream()
                .filter(node -> node.getName().equals(status.getAnsweredBy()))
                .map(NodeStatus::getHttpAddress)
                .collect(Collectors.toSet());
        return status.getNodesList().stream()
                .map(NodeStatus::getHttpAddress)
                .filter(address ->
                        !own.contains(address) && ADDRESS.matcher(address).matches())
                .distinct()
                .limit(OTHERS_MAX)
                .map(address -> scheme + "://" + address)
                .toList();
    }
}
