package io.drover.hyperv.testfailover;

import io.drover.hyperv.calls.HostCalls;
import io.drover.hyperv.guests.Inventory;
import io.drover.hyperv.guests.SystemFacts;
import io.drover.hyperv.host.VmmsService;
import io.drover.model.text.Summaries;
import io.drover.model.vm.ScratchNames;
import java.util.List;

/** Stops and starts Hyper-V's management service. Blocks. */
record VmmsControl(HostCalls calls, ScratchNote note, Patience patience) {
    /** Without the service, nothing could pause a guest whose lease ends. */
    static void requireNoOtherGuest(HostCalls calls, String tag) {
        List<String> others = new Inventory(calls)
                .systems().stream()
                        .filter(vm -> vm.hasMemory() && !ScratchNames.isVmOf(tag, vm.name()))
                        .map(SystemFacts::name)
                        .toList();
        if (!others.isEmpty()) {
            throw TestFailoverFailure.hindered("its service vmms is not restarted while it has VMs in memory: "
                    + Summaries.names(others) + "; drain it first");
        }
    }

    void stop() {
        requireNoOtherGuest(calls, note.tag());
        stopBesideGuests();
    }

    void stopBesideGuests() {
        note.serviceStops();
        long answer = new VmmsService(calls).askToStop();
        if (answer != HostCalls.DONE) {
            throw TestFailoverFailure.hindered("Windows does not stop the service vmms: it answers " + answer);
        }
        patience.require("the service vmms does not stop", new VmmsService(calls)::isStopped);
    }

    /** Does nothing unless this test failover may have stopped it. */
    void start() {
        if (note.mayServiceBeStopped()) {
            patience.require(
                    "the service vmms does not start; start it with: Start-Service vmms",
                    new VmmsService(calls)::start);
            var _ = patience.retrying(failure -> true, new Inventory(calls)::systems);
            note.serviceRuns();
        }
    }
}
