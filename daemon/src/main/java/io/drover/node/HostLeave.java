package io.drover.node;

import io.drover.coordination.RecordKey;
import io.drover.coordination.RecordKind;
import io.drover.coordination.RecordStore;
import io.drover.coordination.Versioned;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.event.EventKind;
import io.drover.model.event.Reason;
import io.drover.model.event.Severity;
import io.drover.model.node.NodeMode;
import io.drover.model.operation.LeftToHypervisor;
import io.drover.node.port.Log;
import io.drover.node.port.Loop;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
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
    private final Predicate<VmId> mayStay;
    private final BooleanSupplier hasLostLease;
    private final Runnable changed;
    private boolean isLeaving;

    /** What this shutdown has left to Hyper-V. It is remembered, because the records may go before the host does. */
    private final Set<VmId> staying = new HashSet<>();

    /**
     * Creates the tracker with no shutdown announced.
     *
     * @param guests the VMs currently in the host's memory
     * @param mayStay whether a VM is {@linkplain LeftToHypervisor left to Hyper-V} if it cannot migrate
     * @param changed called when the next report will differ
     */
    HostLeave(
            NodeId self,
            Loop loop,
            RecordStore store,
            Log log,
            Supplier<List<VmId>> guests,
            Predicate<VmId> mayStay,
            BooleanSupplier hasLostLease,
            Runnable changed) {
        this.hasLostLease = hasLostLease;
        this.self = self;
        this.loop = loop;
        this.store = store;
        this.log = log;
        this.guests = guests;
        this.mayStay = mayStay;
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
            staying.clear();
            String what = leaves ? "this host shuts down" : "this host is no longer shutting down";
            log.tell(Reason.of(Severity.INFO, EventKind.NODE, self, what));
            changed.run();
        }
        // When a whole cluster goes off, the last hosts have nobody to tell, and may be running on batteries.
        boolean isCutOff = hasLostLease.getAsBoolean();
        CompletableFuture<Left> left = new CompletableFuture<>();
        loop.when(store.read(RecordKey.of(self)), (found, failure) -> {
            boolean isNoted = failure == null
                    ? found.filter(node -> node.value().mode() != NodeMode.ACTIVE)
                            .isPresent()
                    : isCutOff;
            List<VmId> here = awaited();
            if (failure == null && isNoted && here.stream().anyMatch(mayStay)) {
                readStaying(() -> left.complete(new Left(awaited(), true)));
            } else {
                left.complete(new Left(here, isNoted));
            }
        });
        loop.after(READ_LIMIT, () -> left.complete(new Left(awaited(), isCutOff)));
        return left;
    }

    /** Returns the guests that the shutdown waits for. Without a lease, none can migrate. */
    List<VmId> awaited() {
        boolean isCutOff = hasLostLease.getAsBoolean();
        return guests.get().stream()
                .filter(vm -> !(mayStay.test(vm) && (isCutOff || staying.contains(vm))))
                .toList();
    }

    private void readStaying(Runnable then) {
        loop.when(store.list(RecordKind.OPERATIONS), (operations, failure) -> {
            if (failure == null && isLeaving) {
                staying.addAll(LeftToHypervisor.on(
                        self, operations.stream().map(Versioned::value).toList()));
            }
            then.run();
        });
    }

    /**
     * What remains on a host that is shutting down.
     *
     * @param vms the VMs in its memory that it has to wait for
     * @param isNoted whether the node gets no new VMs: the records say so, or it has lost both them and its lease
     */
    public record Left(List<VmId> vms, boolean isNoted) {
        public Left {
            vms = List.copyOf(vms);
        }
    }
}
