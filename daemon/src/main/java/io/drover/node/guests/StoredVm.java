package io.drover.node.guests;

import io.drover.coordination.Versioned;
import io.drover.engine.agent.SeenVm;
import io.drover.model.vm.VmRecord;

/** A VM record with everything needed to update it. */
record StoredVm(Versioned<VmRecord> stored) implements SeenVm {
    /** Unwraps a record that was passed to the core. */
    static Versioned<VmRecord> of(SeenVm seen) {
        return ((StoredVm) seen).stored;
    }

    @Override
    public VmRecord record() {
        return stored.value();
    }

    @Override
    public boolean isOlderThan(SeenVm other) {
        return stored.isOlderThan(of(other));
    }
}
