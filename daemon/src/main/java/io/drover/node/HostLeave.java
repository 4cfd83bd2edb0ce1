package io.drover.node;

import io.drover.coordination.RecordKey;
import io.drover.coordination.RecordStore;
import io.drover.model.NodeId;
import io.drover.model.NodeMode;
import io.drover.model.Reason;
import io.drover.model.Severity;
import io.drover.model.Topic;
import io.drover.model.VmId;
import io.drover.node.port.Log;
import io.drover.node.port.Loop;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * Whether this host shuts down, as it says itself. The node's reports carry it to the coordinator, which empties the node.
 * Forgotten with the process: a host that has started again does not shut down. On the node's loop.
 */
public final class HostLeave {
    /** The caller asks again soon: an answer that says less is better than none. */
    private static final Duration READ_LIMIT = Duration.ofSeconds(2);

    private final NodeId self;
    private final Loop loop;
    private final RecordStore store;
    private final Log log;
    private final Supplier<List<VmId>> guests;
    private final Runnable changed;
    private boolean isLeaving;

    /**
     * Of a host that does not shut down.
     *
     * @param guests what is in its memory now
     * @param changed told when the next report says something else
     */
    HostLeave(NodeId self, Loop loop, RecordStore store, Log log, Supplier<List<VmId>> guests, Runnable changed) {
        this.self = self;
        this.loop = loop;
        this.store = store;
        this.log = log;
        this.guests = guests;
        this.changed = changed;
    }

    /** Whether it shuts down. */
    boolean isLeaving() {
        return isLeaving;
    }

    /** It shuts down, or does not after all. */
    CompletionStage<Left> leave(boolean leaves) {
        if (leaves != isLeaving) {
            isLeaving = leaves;
            String what = leaves ? "this host shuts down" : "this host does not shut down after all";
            log.tell(Reason.of(Severity.INFO, Topic.NODE, self, what));
            changed.run();
        }
        List<VmId> here = guests.get();
        CompletableFuture<Left> left = new CompletableFuture<>();
        loop.when(store.read(RecordKey.of(self)), (found, failure) -> {
            boolean isNoted = failure == null
                    && found.filter(node -> node.value().mode() != NodeMode.ACTIVE)
                            .isPresent();
            left.complete(new Left(here, isNoted));
        });
        loop.after(READ_LIMIT, () -> left.complete(new Left(here, false)));
        return left;
    }

    /**
     * What is left on a host that shuts down.
     *
     * @param vms VMs that are in its memory
     * @param isNoted whether it is on record that the node is given none any more
     */
    public record Left(List<VmId> vms, boolean isNoted) {
        /** Copies the list. */
        public Left {
            vms = List.copyOf(vms);
        }
    }
}
