package io.drover.hyperv;

import io.drover.hyperv.calls.HostCalls;
import io.drover.hyperv.calls.VmFailures;
import io.drover.hyperv.guests.Endings;
import io.drover.hyperv.guests.SystemFacts;
import io.drover.hyperv.guests.VmPower;
import io.drover.hyperv.host.DiskCounters;
import io.drover.model.VmId;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.ShutdownProgress;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;

/** Pauses and stops every guest that may be a VM, because several can have its name. Blocks; thread-safe. */
record VmStops(HostCalls calls, VmGuids names, VmExecution execution, VmPower power, Endings endings) {
    /** Pauses all candidates: a caller such as the watchdog process may not know which is the clustered VM. */
    void pauseAll(VmId vm, Runnable checkPermit) {
        checkPermit.run();
        String guid = names.of(vm);
        if (!guid.isEmpty() && execution.tryPause(vm, guid)) {
            return;
        }
        List<SystemFacts> here =
                names.bearing(vm).stream().filter(SystemFacts::hasMemory).toList();
        if (here.isEmpty()) {
            throw VmFailures.noSuchGuest("PAUSE", vm);
        }
        here.forEach(each -> execution.pause(vm, each, checkPermit));
    }

    ShutdownProgress shutDown(VmId vm, Duration wait, BooleanSupplier isWanted) {
        ShutdownProgress progress = ShutdownProgress.OFF;
        for (SystemFacts each : toStop(vm)) {
            ShutdownProgress latest = execution.shutDown(vm, each, wait, isWanted);
            progress = latest.isOff()
                    ? progress
                    : new ShutdownProgress(false, latest.isAccepted(), DiskCounters.requestsOfVm(calls, each.guid()));
        }
        return progress;
    }

    void turnOff(VmId vm, BooleanSupplier isWanted) {
        toStop(vm).forEach(each -> execution.turnOff(vm, each, isWanted));
    }

    boolean turnOffIfRunning(VmId vm, BooleanSupplier isWanted) {
        boolean isSent = false;
        for (SystemFacts each : names.bearing(vm)) {
            if (each.state() == GuestState.RUNNING && isWanted.getAsBoolean()) {
                endings.stops(each.guid());
                power.requestTurnOff(vm, each.guid());
                isSent = true;
            }
        }
        return isSent;
    }

    private List<SystemFacts> toStop(VmId vm) {
        List<SystemFacts> found =
                names.bearing(vm).stream().filter(SystemFacts::hasMemory).toList();
        found.forEach(each -> endings.stops(each.guid()));
        return found;
    }
}
