package io.drover.hyperv.moves;

import io.drover.hyperv.calls.HostCalls;
import io.drover.hyperv.calls.VmFailures;
import io.drover.hyperv.guests.Registration;
import io.drover.hyperv.guests.SystemFacts;
import io.drover.hypervisor.HypervisorException;
import io.drover.hypervisor.HypervisorException.Kind;
import io.drover.hypervisor.LiveMigration;
import io.drover.model.vm.GuestControl;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.VmSpec;
import io.drover.platform.polling.Deadline;
import java.time.Duration;
import java.util.Optional;

/** An incoming VM. The hosts resume it themselves, so this class mostly waits for that. */
final class HypervReceiving implements LiveMigration.Incoming {
    private static final Duration ARRIVAL = Duration.ofSeconds(60);

    /** How long an incoming VM may be absent, since its source checks the move first. */
    private static final Duration ABSENCE = Duration.ofSeconds(15);

    private final HostCalls calls;
    private final LocalVms host;
    private final Registration registration;
    private final VmSpec vm;
    private final String endpoint;
    private final Runnable onOver;

    /**
     * Starts waiting for a VM.
     *
     * @param onOver called when the VM is no longer expected
     */
    HypervReceiving(
            HostCalls calls, LocalVms host, Registration registration, VmSpec vm, String endpoint, Runnable onOver) {
        this.calls = calls;
        this.host = host;
        this.registration = registration;
        this.vm = vm;
        this.endpoint = endpoint;
        this.onOver = onOver;
    }

    @Override
    public String endpoint() {
        return endpoint;
    }

    @Override
    public void resume() {
        Deadline end = calls.timer().in(ARRIVAL);
        Deadline missed = calls.timer().in(ABSENCE);
        while (true) {
            Optional<GuestState> state = host.find(vm.id()).map(SystemFacts::state);
            if (state.filter(GuestState.RUNNING::equals).isPresent()) {
                onOver.run();
                return;
            }
            if (state.filter(GuestState.PAUSED::equals).isPresent()) {
                onOver.run();
                host.control(vm.id(), GuestControl.RESUME);
                return;
            }
            boolean isSeen = state.isPresent() || registration.hasPlanned(vm.id(), vm.hypervisorId());
            if (isSeen) {
                missed = calls.timer().in(ABSENCE);
            } else if (missed.isOver()) {
                throw new HypervisorException(
                        Kind.NO_SUCH_GUEST,
                        "VM '" + vm.id() + "' has not arrived: this host has neither it nor a planned VM for it",
                        "look for it on the source; if it is nowhere, start it from its files");
            }
            calls.pause("waiting for VM '" + vm.id() + "'", end);
        }
    }

    @Override
    public void discard() {
        Optional<SystemFacts> here = host.find(vm.id());
        if (here.filter(SystemFacts::hasMemory).isPresent()) {
            throw VmFailures.refused("discard", vm.id(), "it is " + here.get().state(), "stop it");
        }
        onOver.run();
        registration.destroyPlanned(vm.id(), vm.hypervisorId());
    }
}
