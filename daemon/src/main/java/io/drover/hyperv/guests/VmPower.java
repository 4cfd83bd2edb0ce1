package io.drover.hyperv.guests;

import io.drover.hyperv.calls.ErrorCodes;
import io.drover.hyperv.calls.HostCalls;
import io.drover.hyperv.calls.HypervProblem;
import io.drover.hyperv.calls.JobPace;
import io.drover.hyperv.wsman.CimException;
import io.drover.hyperv.wsman.CimInstance;
import io.drover.hyperv.wsman.CimInvocation;
import io.drover.hyperv.wsman.CimQuery;
import io.drover.hyperv.wsman.CimReference;
import io.drover.hyperv.wsman.CimResult;
import io.drover.hypervisor.HypervisorException;
import io.drover.hypervisor.HypervisorException.Kind;
import io.drover.model.VmId;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.ShutdownProgress;
import io.drover.platform.polling.Deadline;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Changes a VM's power state. After a refusal, the state is always read again before failing. */
public final class VmPower {
    public static final int START = 2;
    public static final int TURN_OFF = 3;
    public static final int SAVE = 6;
    public static final int PAUSE = 9;

    private static final Logger LOG = LoggerFactory.getLogger(VmPower.class);

    /** How long a VM may stay between two states. */
    static final Duration CHANGE = Duration.ofSeconds(60);

    /** How long a pause or a turn-off may show no effect before it is requested again. */
    static final Duration PROMPT = Duration.ofSeconds(3);

    private static final Duration SOON = Duration.ofMillis(40);

    /** How long a save or a restore may go without progress. */
    private static final Duration LONG_CHANGE = Duration.ofMinutes(10);
    /** InitiateShutdown's return values for a locked guest and for one already shutting down. */
    private static final long LOCKED = 32781;

    private static final long UNDER_WAY = 32782;

    private final HostCalls calls;
    private final Inventory inventory;
    private final JobPace starts = new JobPace();

    public VmPower(HostCalls calls, Inventory inventory) {
        this.calls = calls;
        this.inventory = inventory;
    }

    /**
     * Turns a VM off, and waits until it is. It needs no listing, which one hung VM can block.
     *
     * @param isWanted checked immediately before each request
     * @return false if the turn-off was withdrawn
     */
    public boolean turnOff(VmId vm, String guid, BooleanSupplier isWanted) {
        if (!isWanted.getAsBoolean()) {
            return false;
        }
        if (isTurnedOffAtOnce(vm, guid) || isIn(settled(vm, guid), GuestState.OFF)) {
            return true;
        }
        if (!isWanted.getAsBoolean()) {
            return false;
        }
        // Try again, this time finding out the reason for any refusal.
        changeSettled(vm, guid, TURN_OFF, GuestState.OFF, CHANGE, new JobPace());
        return true;
    }

    /** Sends one request to turn a VM off, and does not wait for its effect. Throws unless the host accepts it. */
    public void requestTurnOff(VmId vm, String guid) {
        String what = "cannot turn VM '" + vm + "' off";
        CimResult answer = calls.call(what, stateChange(guid, TURN_OFF));
        if (!isAccepted(answer)) {
            throw ErrorCodes.exception(what, answer);
        }
    }

    private boolean isTurnedOffAtOnce(VmId vm, String guid) {
        CimResult answer;
        try {
            answer = calls.callOrThrow(stateChange(guid, TURN_OFF));
            if (!isAccepted(answer)) {
                return false;
            }
        } catch (CimException e) {
            return e.isOutcomeUnknown() && isIn(awaited(vm, guid, GuestState.OFF), GuestState.OFF);
        }
        return confirm(calls, answer, () -> isSoonOff(guid));
    }

    static boolean isAccepted(CimResult answer) {
        return answer.returnValue() == HostCalls.JOB_STARTED || answer.returnValue() == HostCalls.DONE;
    }

    /** Returns whether a request has had its effect. Goes by its job if the VM cannot be read. */
    static boolean confirm(HostCalls calls, CimResult answer, BooleanSupplier isSeen) {
        try {
            return isSeen.getAsBoolean();
        } catch (HypervisorException e) {
            if (answer.returnValue() == HostCalls.JOB_STARTED
                    && calls.end("cannot confirm the state of a VM", answer, PROMPT)
                            .isKnown()) {
                return true;
            }
            throw e;
        }
    }

    private boolean isSoonOff(String guid) {
        return calls.timer().until(() -> isIn(inventory.one(guid), GuestState.OFF), PROMPT, SOON);
    }

    static CimInvocation stateChange(String guid, int requested) {
        return CimInvocation.of(HostCalls.vm(guid), "RequestStateChange")
                .number("RequestedState", requested)
                .build();
    }

    /**
     * Changes a VM's state and waits until it is reached. A missing VM counts as off, since it may have left while
     * being turned off.
     */
    public void change(VmId vm, String guid, int requested, GuestState wanted) {
        boolean isSaved =
                settled(vm, guid).filter(now -> now.state() == GuestState.SAVED).isPresent();
        changeSettled(vm, guid, requested, wanted, isSaved || requested == SAVE ? LONG_CHANGE : CHANGE, new JobPace());
    }

    /** Starts a VM that the caller has just read. */
    public void start(VmId vm, SystemFacts now) {
        if (now.isPassing()) {
            settled(vm, now.guid());
        }
        changeSettled(
                vm,
                now.guid(),
                START,
                GuestState.RUNNING,
                now.state() == GuestState.SAVED ? LONG_CHANGE : CHANGE,
                starts);
    }

    private void changeSettled(VmId vm, String guid, int requested, GuestState wanted, Duration limit, JobPace pace) {
        String what = "cannot bring VM '" + vm + "' into the state " + wanted;
        try {
            calls.run(what, stateChange(guid, requested), limit, pace);
        } catch (HypervisorException e) {
            // The VM may have been in that state already, or only the response was lost.
            Optional<SystemFacts> now = isUnanswered(e) ? awaited(vm, guid, wanted) : settled(vm, guid);
            if (!isIn(now, wanted)) {
                boolean isHidden = e.kind() == Kind.REFUSED
                        && now.filter(SystemFacts::isStorageLost).isPresent();
                // The host only reports that the VM is in the wrong state.
                throw isHidden ? ErrorCodes.exception(what, HypervProblem.STORAGE, "") : e;
            }
        }
        Optional<SystemFacts> now = settled(vm, guid);
        if (!isIn(now, wanted)) {
            throw now.map(found -> ErrorCodes.exception(what, HypervProblem.INVALID_STATE, "it is " + found.state()))
                    .orElseGet(() -> ErrorCodes.exception(what, HypervProblem.NOT_FOUND, ""));
        }
    }

    private static boolean isUnanswered(HypervisorException failure) {
        return failure.getCause() instanceof CimException cause && cause.isOutcomeUnknown();
    }

    /** Returns the VM once it is in the requested state or the host has had time to start the change. */
    private Optional<SystemFacts> awaited(VmId vm, String guid, GuestState wanted) {
        Deadline end = calls.timer().in(HostCalls.STOP_TIMEOUT);
        while (true) {
            Optional<SystemFacts> now = settled(vm, guid);
            if (isIn(now, wanted) || end.isOver()) {
                return now;
            }
            calls.pause("waiting for the state of VM '" + vm + "'");
        }
    }

    private static boolean isIn(Optional<SystemFacts> now, GuestState wanted) {
        return now.map(found -> found.state() == wanted).orElse(wanted == GuestState.OFF);
    }

    /** Returns the VM once its state has settled, or empty if it is not here. */
    private Optional<SystemFacts> settled(VmId vm, String guid) {
        Deadline end = calls.timer().in(CHANGE);
        while (true) {
            Optional<SystemFacts> now = inventory.one(guid);
            if (now.isEmpty() || !now.get().isPassing()) {
                return now;
            }
            calls.pause("waiting for the state of VM '" + vm + "'", end);
        }
    }

    /** Requests a shutdown, and waits for it while that is still wanted. Does not count disk requests. */
    public ShutdownProgress shutDown(VmId vm, String guid, Duration wait, BooleanSupplier isWanted) {
        Deadline end = calls.timer().in(wait);
        boolean isAccepted = false;
        while (isWanted.getAsBoolean()) {
            isAccepted = isAccepted || askToShutDown(guid);
            if (isIn(inventory.one(guid), GuestState.OFF)) {
                return ShutdownProgress.OFF;
            } else if (end.isOver()) {
                break;
            }
            calls.pause("shutting down VM '" + vm + "'");
        }
        return new ShutdownProgress(false, isAccepted, OptionalLong.empty());
    }

    /**
     * Returns whether the guest accepted the shutdown request; one that is not listening yet is asked again. A guest
     * locked by its user needs a forced shutdown.
     */
    public boolean askToShutDown(String guid) {
        try {
            List<CimInstance> components = calls.list(
                    "the shutdown service of a guest",
                    CimQuery.where(HostCalls.type("Msvm_ShutdownComponent"), "SystemName", guid));
            for (CimInstance each : components) {
                CimReference component = each.reference(
                        List.of("CreationClassName", "DeviceID", "SystemCreationClassName", "SystemName"));
                long value = shutDown(component, false);
                if (value == LOCKED) {
                    value = shutDown(component, true);
                }
                return value == HostCalls.DONE || value == HostCalls.JOB_STARTED || value == UNDER_WAY;
            }
        } catch (HypervisorException e) {
            LOG.debug("a guest could not be asked to shut down: {}", e.getMessage());
            // It may have got the request, and may no longer listen when that is repeated.
            return isUnanswered(e);
        }
        return false;
    }

    private long shutDown(CimReference component, boolean isForced) {
        return calls.call(
                        "cannot ask a guest to shut down",
                        CimInvocation.of(component, "InitiateShutdown")
                                .bool("Force", isForced)
                                .text("Reason", "Drover stops this virtual machine")
                                .build())
                .returnValue();
    }
}
