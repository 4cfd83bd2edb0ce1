package io.drover.engine.agent;

import io.drover.model.NodeId;
import io.drover.model.vm.VmRecord;
import java.time.Instant;
import java.util.Optional;

/**
 * Keeps a VM's place in the order that start delays give to the VMs of a host. Drover starts replicated VMs in Hyper-V's
 * stead after a boot, so it waits as long as Hyper-V would have. A start that Hyper-V would not have made does not wait.
 */
final class BootOrder {
    private boolean isOver;

    /** Ends the wait for a VM that a person or an operation has stopped, or that is not this host's to start. */
    void observe(VmRecord record, NodeId self) {
        // A guest that Hyper-V has shut down with its host is first recorded as the act of a person.
        boolean isWanted = Duties.isToRun(record) || record.outsideAct().isPresent();
        isOver |= !isWanted
                || !record.phase().node().equals(Optional.of(self))
                || record.drainedFrom().equals(Optional.of(self))
                || record.replica().isFailoverPending();
    }

    /** Returns the earliest time for the VM's first start after the host's boot. */
    Instant startAt(VmRecord record, Instant bootedAt) {
        return record.own()
                .former()
                .delay()
                .filter(_ -> !isOver && record.isStartedForHyperv())
                .map(bootedAt::plus)
                .orElse(Instant.MIN);
    }
}
