package io.drover.hyperv.testfailover;

import io.drover.hyperv.failover.RemovalSequence;
import java.util.Map;
import java.util.function.BooleanSupplier;

/**
 * Finds out whether this host merges checkpoints when it removes a registration whose files are gone. The host plays both
 * sides of a failover, because the only other one may be down. No guest holds the disks, so no lock hides a merge. Blocks.
 *
 * @param mayRestart whether vmms may be restarted now
 */
record RemovalRehearsal(HostTestFailovers host, Patience patience, BooleanSupplier mayRestart) {
    /**
     * Returns false if it had to end early, because vmms has become indispensable.
     *
     * @param tag that of a test failover which the host has begun
     * @throws TestFailoverFailure that blames the host, if a disk has changed or the registration cannot be removed
     */
    boolean run(String tag) {
        // A host that merges nothing at all would pass without proving anything.
        var _ = new ScratchMoves(tag, 1, patience).control(host, host);
        ScratchMoves vm = new ScratchMoves(tag, 2, patience);
        vm.create(host, "");
        vm.act(host, ScratchAct.BRANCH);
        if (!stopService(vm)) {
            return false;
        }
        Map<String, String> before = vm.digests(host);
        vm.act(host, ScratchAct.COPY, ScratchAct.SUPERSEDE, ScratchAct.START_SERVICE, ScratchAct.RETIRE);
        ScratchMoves.observe(patience, ScratchMoves.AFTERMATH, () -> vm.requireUnchanged(host, before));
        if (!stopService(vm)) {
            return false;
        }
        vm.act(host, ScratchAct.START_SERVICE);
        ScratchMoves.observe(patience, RemovalSequence.TEST_OBSERVATION, () -> vm.requireUnchanged(host, before));
        return true;
    }

    private boolean stopService(ScratchMoves vm) {
        boolean isAllowed = mayRestart.getAsBoolean();
        if (isAllowed) {
            host.stopServiceBesideGuests(vm.scratch());
        }
        return isAllowed;
    }
}
