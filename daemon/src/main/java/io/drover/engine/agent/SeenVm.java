package io.drover.engine.agent;

import io.drover.model.vm.VmRecord;

/** A VM's record as this node read or wrote it. The reader implements this and adds what a write needs. */
public interface SeenVm {
    VmRecord record();

    /** Returns whether this state predates the other, even if the record was recreated in between. */
    boolean isOlderThan(SeenVm other);
}
