package io.drover.hyperv.testfailover;

import static io.drover.hyperv.testfailover.AssumptionChecks.expect;

import io.drover.hyperv.calls.HostCalls;
import io.drover.hyperv.guests.Inventory;
import io.drover.hyperv.guests.SystemFacts;
import io.drover.model.vm.GuestState;
import java.util.OptionalLong;

/**
 * Tells whether a running scratch VM keeps its memory. It has no guest to ask, so this goes by its states and its worker
 * process. Blocks; not thread-safe.
 */
final class MemoryContinuity {
    private final HostCalls calls;
    private final Inventory inventory;
    private final String guid;
    private final OptionalLong firstWorker;
    private boolean mayHaveBeenSaved;

    MemoryContinuity(HostCalls calls, String guid) {
        this.calls = calls;
        this.inventory = new Inventory(calls);
        this.guid = guid;
        this.firstWorker = worker();
    }

    /**
     * Reads the VM. Call this many times a second.
     *
     * @throws TestFailoverFailure if it is off or gone
     */
    SystemFacts poll() {
        SystemFacts now =
                inventory.one(guid).orElseThrow(() -> TestFailoverFailure.wrong("the host does not list the VM"));
        expect(now.state() != GuestState.OFF, "the VM was turned off");
        mayHaveBeenSaved |= now.state() == GuestState.SAVED || (now.isPaused() && now.isPassing());
        return now;
    }

    /** Returns whether the VM, which runs again, has not been restarted between two looks. A restore has a new worker too. */
    boolean isKept() {
        return mayHaveBeenSaved || worker().equals(firstWorker);
    }

    private OptionalLong worker() {
        return calls.get("a VM", HostCalls.vm(guid))
                .map(system -> system.uint32("ProcessID"))
                .orElse(OptionalLong.empty());
    }
}
