package io.drover.sim.shell;

import io.drover.engine.lease.VoterMemory;
import io.drover.model.vm.ProtectedGuests;
import io.drover.model.windows.UnansweredCalls;
import io.drover.node.port.Disk;
import io.drover.sim.world.SimDisk;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** An agent's view of its host's disk, with defects applied. */
record AgentDisk(SimDisk disk, Defects defects) implements Disk {
    /** Returns the record that the voter wrote last. */
    VoterRecord voter() {
        VoterRecord kept = disk.voterAtStart();
        return defects.has(Defect.REVOCATIONS_FORGOTTEN_ON_RESTART)
                ? new VoterRecord(VoterMemory.EMPTY.knowing(kept.memory().voters()), kept.longestPromise())
                : kept;
    }

    @Override
    public CompletionStage<Void> keep(VoterRecord record) {
        CompletionStage<Void> kept = disk.keep(record);
        return defects.has(Defect.REVOCATION_NOT_ON_DISK) ? CompletableFuture.completedStage(null) : kept;
    }

    @Override
    public void keep(LeaseRecord record) {
        disk.keep(record);
    }

    @Override
    public UnansweredCalls unansweredCalls() {
        return disk.unansweredCalls();
    }

    @Override
    public void keep(UnansweredCalls next) {
        disk.keep(next);
    }

    @Override
    public Optional<ProtectedGuests> protectedGuests() {
        return disk.protectedGuests();
    }

    @Override
    public void keep(ProtectedGuests guests) {
        if (disk.protectedGuests().isEmpty() || !defects.has(Defect.GUARD_BY_AN_OLD_LIST)) {
            disk.keep(guests);
        }
    }
}
