package io.drover.node.move;

import io.drover.engine.migration.Promises;
import io.drover.model.VmId;
import io.drover.node.port.Loop;
import java.time.Duration;
import java.util.Map;

/** Tracks the memory this node has reserved for incoming guests. Runs on the node's loop. */
final class MemoryPromises {
    private final Loop loop;
    private final long startedNanos;
    private Promises promises = Promises.NONE;

    MemoryPromises(Loop loop) {
        this.loop = loop;
        this.startedNanos = loop.nanos();
    }

    void promise(VmId vm, long memory, Duration expiry) {
        promises = promises.with(vm, memory, expiry, uptime());
    }

    void renew(VmId vm) {
        promises = promises.renewed(vm, uptime());
    }

    void release(VmId vm) {
        promises = promises.without(vm);
    }

    /** Returns the bytes reserved but not yet in use. */
    long outstanding(Map<VmId, Long> taken) {
        if (promises.byVm().isEmpty()) {
            return 0;
        }
        promises = promises.expired(uptime());
        return promises.outstanding(taken);
    }

    private Duration uptime() {
        return Duration.ofNanos(loop.nanos() - startedNanos);
    }
}
