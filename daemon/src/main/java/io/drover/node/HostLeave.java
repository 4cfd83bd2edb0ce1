package io.drover.node;

import io.drover.coordination.RecordKey;
import io.drover.coordination.RecordStore;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.event.EventKind;
import io.drover.model.event.Reason;
import io.drover.model.event.Severity;
import io.drover.model.node.NodeMode;
import io.drover.node.port.Log;
import io.drover.node.port.Loop;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Tracks whether this host has announced a shutdown. Node reports pass this to the coordinator, which empties the node.
 * It is not persisted, because a rebooted host is no longer shutting down. Runs on the node's loop.
 */
public final class HostLeave {
    /** A partial answer is better than none, and the caller soon asks again. */
    static final Duration READ_LIMIT = Duration.ofSeconds(2);

    private final NodeId self;
    private final Loop loop;
    private final RecordStore store;
    private final Log log;
    private final Supplier<List<VmId>> guests;
    private final BooleanSupplier hasLostLease;
    private final Runnable changed;
    private boolean isLeaving;

    /**
     * Creates the tracker with no shutdown announced.
     *
     * @param guests the VMs currently in the host's memory
     * @param changed called when the next report will differ
     */
    HostLeave(
            NodeId self,
            Loop loop,
            RecordStore store,
            Log log,
            Supplier<List<VmId>> guests,
            BooleanSupplier hasLostLease,
            Runnable changed) {
        this.hasLostLease = hasLostLease;
        this.self = self;
        this.loop = loop;
        this.store = store;
        this.log = log;
        this.guests = guests;
        this.changed = changed;
    }

    /** Returns whether the host is shutting down. */
    boolean isLeaving() {
        return isLeaving;
    }

    /** Announces or withdraws a shutdown. */
    CompletionStage<Left> leave(boolean leaves) {
        if (leaves != isLeaving) {
            isLeaving = leaves;
            String what = leaves ? "this host shuts down" : "this host is no longer shutting down";
            log.tell(Reason.of(Severity.INFO, EventKind.NODE, self, what));
            changed.run();
        }
        List<VmId> here = guests.get();
        // When a whole cluster goes off, the last hosts have nobody to tell, and may be running on batteries.
        boolean isCutOff = hasLostLease.getAsBoolean();
        CompletableFuture<Left> left = new CompletableFuture<>();
        loop.when(store.read(RecordKey.of(self)), (found, failure) -> {
            boolean isNoted = failure == null
                    ? found.filter(node -> node.value().mode() != NodeMode.ACTIVE)
                            .isPresent()
                    : isCutOff;
            left.complete(new Left(here, isNoted));
        });
        loop.after(READ_LIMIT, () -> left.complete(new Left(here, isCutOff)));
        return left;
    }

    /**
     * What remains on a host that is shutting down.
     *
     * @param vms the VMs in its memory
     * @param isNoted whether the node gets no new VMs: the records say so, or it has lost both them and its lease
     */
    public record Left(List<VmId> vms, boolean isNoted) {
        public Left {
            vms = List.copyOf(vms);
        }
    }
}
