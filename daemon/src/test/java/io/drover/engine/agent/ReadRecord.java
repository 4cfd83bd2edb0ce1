package io.drover.engine.agent;

import io.drover.model.vm.VmRecord;

/** A VM's record as it was read, for tests in which none is made anew. */
record ReadRecord(VmRecord record) implements SeenVm {
    @Override
    public boolean isOlderThan(SeenVm other) {
        return record.revision() < other.record().revision();
    }
}
