package io.drover.runtime;

import io.drover.api.SurvivorStatus;
import io.drover.coordination.RecordKind;
import io.drover.coordination.RecordStore;
import io.drover.coordination.Versioned;
import io.drover.model.event.Reason;
import io.drover.node.Node;
import io.drover.node.port.Loop;
import io.drover.proto.v1.GetStatusResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.function.Consumer;

/**
 * Feeds a {@link SurvivorStatus} on a node of a Windows cluster: with the nodes' records while there is a coordinator, and
 * with this node's reports while there is none. Thread-safe.
 */
final class SurvivorWatch {
    private static final Duration EVERY = Duration.ofSeconds(3);

    /** A read that is overdue by this much means that there is no coordinator. */
    private static final Duration OUTAGE = Duration.ofSeconds(6);

    private final Loop loop;
    private final Node node;
    private final RecordStore store;
    private final SurvivorStatus survivor;
    private Instant dueAt = Instant.MIN;
    private boolean isReading;

    private SurvivorWatch(Loop loop, Node node, RecordStore store, Consumer<Reason> events) {
        this.loop = loop;
        this.node = node;
        this.store = store;
        this.survivor = new SurvivorStatus(events);
    }

    static SurvivorWatch start(Loop loop, Node node, RecordStore store, Consumer<Reason> events) {
        SurvivorWatch watch = new SurvivorWatch(loop, node, store, events);
        loop.every(EVERY, watch::poll);
        return watch;
    }

    /** See {@link SurvivorStatus#addTo}. */
    void addTo(GetStatusResponse.Builder status) {
        node.lastReport().ifPresent(own -> survivor.addTo(status, own, loop.instant()));
    }

    private void poll() {
        node.lastReport().filter(own -> own.windows().isPresent()).ifPresent(own -> {
            Instant now = loop.instant();
            if (node.neighbours().coordinator().isPresent() && !now.isBefore(dueAt) && !isReading) {
                read();
            }
            if (now.minus(OUTAGE).isAfter(dueAt)) {
                survivor.observe(own, now);
            }
        });
    }

    /** The more nodes there are, the more a read costs, and the less likely the coordinator is lost for long. */
    private void read() {
        isReading = true;
        loop.when(store.list(RecordKind.NODES), (nodes, failure) -> {
            isReading = false;
            if (failure == null) {
                dueAt = loop.instant().plus(EVERY.multipliedBy(nodes.size() - 1));
                survivor.recordsAre(nodes.stream().map(Versioned::value).toList());
            }
        });
    }
}
