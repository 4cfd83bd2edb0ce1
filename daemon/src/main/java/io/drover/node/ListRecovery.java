package io.drover.node;

import io.drover.coordination.RecordKey;
import io.drover.coordination.RecordStore;
import io.drover.coordination.UnreadableRecordException;
import io.drover.coordination.Versioned;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.vm.ProtectedGuests;
import io.drover.model.vm.VmRecord;
import io.drover.node.port.Failures;
import io.drover.node.port.Loop;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Makes the list of protected guests from the records, for a host that has none: it is new, has rebooted, or has lost
 * its data folder. That comes before the join, because a node that has joined stops guests for its lease. Runs once, on
 * the node's loop.
 */
final class ListRecovery {
    private static final Duration AGAIN = Duration.ofSeconds(1);

    private final NodeId self;
    private final Loop loop;
    private final RecordStore store;
    private final RecordReader records;
    private final LeaseParts lease;
    private final Set<VmId> unread = new HashSet<>();
    private final Map<VmId, ProtectedGuests.Entry> found = new HashMap<>();

    ListRecovery(NodeId self, Loop loop, RecordStore store, RecordReader records, LeaseParts lease) {
        this.self = self;
        this.loop = loop;
        this.store = store;
        this.records = records;
        this.lease = lease;
    }

    /** Runs an action as soon as the host has a list. */
    void then(Runnable next) {
        if (lease.disk().protectedGuests().isPresent()) {
            next.run();
            return;
        }
        records.read(RecordKey.assignmentsOf(self), assignments -> {
            Set<VmId> vms = assignments.map(own -> own.byVm().keySet()).orElse(Set.of());
            unread.addAll(vms);
            endIfAllAreRead(next);
            vms.forEach(vm -> read(vm, next));
        });
    }

    private void read(VmId vm, Runnable next) {
        loop.when(store.read(RecordKey.of(vm)), (record, failure) -> {
            if (failure == null) {
                record.map(Versioned::value)
                        .map(VmRecord::spec)
                        .filter(spec -> !spec.isUnleased())
                        .ifPresent(spec -> found.put(vm, ProtectedGuests.Entry.of(spec)));
            } else if (Failures.cause(failure) instanceof UnreadableRecordException) {
                // A newer version has written it, and may rely on this node's lease.
                found.put(vm, ProtectedGuests.Entry.BY_NAME);
            } else {
                loop.after(AGAIN, () -> read(vm, next));
                return;
            }
            unread.remove(vm);
            endIfAllAreRead(next);
        });
    }

    private void endIfAllAreRead(Runnable next) {
        if (unread.isEmpty()) {
            lease.disk().keep(new ProtectedGuests(found));
            lease.keeper().page().listChanged();
            next.run();
        }
    }
}
