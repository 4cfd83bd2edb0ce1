package io.drover.sim.lab;

import io.drover.sim.shell.ClusterPlan;

/**
 * The factor by which the lab shrinks a scenario. The smallest VM becomes a minimal counting guest, and all other VM
 * and node memory shrinks in proportion, so the same VMs fit on the same nodes.
 *
 * @param factor at least 1
 */
record Scale(long factor) {
    /** Minimum memory of a counting guest. */
    static final long GUEST = 8L << 20;

    static Scale of(ClusterPlan plan) {
        long smallest =
                plan.vms().stream().mapToLong(vm -> vm.spec().memory()).min().orElse(GUEST);
        return new Scale(Math.max(1, smallest / GUEST));
    }

    /** Returns the lab size in bytes, a whole number of MiB. */
    long scaled(long bytes) {
        long mebibyte = 1L << 20;
        return Math.max(mebibyte, bytes / factor / mebibyte * mebibyte);
    }
}
