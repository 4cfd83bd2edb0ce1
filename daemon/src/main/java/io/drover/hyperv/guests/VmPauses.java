package io.drover.hyperv.guests;

import io.drover.hyperv.calls.ErrorCodes;
import io.drover.hyperv.calls.HostCalls;
import io.drover.hyperv.calls.HypervProblem;
import io.drover.hyperv.wsman.CimException;
import io.drover.hyperv.wsman.CimResult;
import io.drover.model.VmId;
import io.drover.model.vm.GuestState;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Pauses VMs with one call each. When a lease ends, agent and watchdog process both pause all of them, on a host that may serve few
 * calls at once. So the request comes before any read, and shared listings show its effect. Blocks; thread-safe.
 */
public final class VmPauses {
    private final HostCalls calls;
    private final SharedListings listings;

    public VmPauses(HostCalls calls, Inventory inventory) {
        this.calls = calls;
        this.listings = new SharedListings(inventory::states, inventory::one);
    }

    /**
     * Requests a pause once, and waits while the VM is between two states, whoever has asked for that.
     *
     * @param isMoving whether a VM or its files are being moved; a pause would not keep it here
     * @return false if the VM has not paused, is being moved or is not here; the caller must find out why
     */
    public boolean tryPause(VmId vm, String guid, Predicate<SystemFacts> isMoving) {
        CimResult answer;
        boolean isAccepted;
        try {
            answer = calls.callOrThrow(VmPower.stateChange(guid, VmPower.PAUSE));
            isAccepted = VmPower.isAccepted(answer);
        } catch (CimException e) {
            return e.isOutcomeUnknown() && isSeenPaused(vm, guid, isMoving, HostCalls.STOP_TIMEOUT);
        }
        Duration toBegin = isAccepted ? VmPower.PROMPT : Duration.ZERO;
        return VmPower.confirm(calls, answer, () -> isSeenPaused(vm, guid, isMoving, toBegin));
    }

    /** @param toBegin how long the VM may simply go on running */
    private boolean isSeenPaused(VmId vm, String guid, Predicate<SystemFacts> isMoving, Duration toBegin) {
        long begun = calls.timer().nanos();
        try (SharedListings.Follower follower = listings.follow(guid)) {
            while (true) {
                // A slow listing says nothing about the time after it was asked for.
                Duration waited = calls.timer().since(begun);
                Optional<SystemFacts> now =
                        follower.next().filter(SystemFacts::hasMemory).filter(isMoving.negate());
                if (now.isEmpty() || now.get().state() == GuestState.PAUSED) {
                    return now.isPresent();
                } else if (!now.get().isPassing() && waited.compareTo(toBegin) >= 0) {
                    return false;
                } else if (waited.compareTo(VmPower.CHANGE) > 0) {
                    throw ErrorCodes.exception("cannot pause VM '" + vm + "'", HypervProblem.TIMEOUT, "");
                }
            }
        }
    }
}
