package io.drover.hyperv.moves;

import io.drover.hyperv.calls.ErrorCodes;
import io.drover.hyperv.calls.HostCalls;
import io.drover.hyperv.calls.HypervProblem;
import io.drover.hyperv.calls.VmFailures;
import io.drover.hyperv.guests.ExpectedRegistrations;
import io.drover.hyperv.guests.SystemFacts;
import io.drover.hypervisor.HypervisorException;
import io.drover.hypervisor.HypervisorException.Kind;
import io.drover.hypervisor.Reception;
import io.drover.model.vm.VmSpec;
import io.drover.platform.polling.Deadline;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Moves the registration of an off or saved VM to another host, using the live migration call. The files stay in place
 * and the saved memory goes with the VM. That Hyper-V accepts the call for such VMs is inferred from Move-VM, not
 * observed. The outcome depends on whether the VM is still here.
 */
final class RegistrationMove {
    private static final Logger LOG = LoggerFactory.getLogger(RegistrationMove.class);

    /** The time allowed to check and start the move. The target does not defer its own import much longer. */
    private static final Duration BEGINNING = ExpectedRegistrations.BEGINNING.minusSeconds(10);

    private final HostMove.Source source;
    private final VmSpec vm;
    private final Supplier<Reception> target;
    private final Deadline end;

    /** Until when the target awaits the VM. */
    private Deadline awaited;

    /**
     * Creates the move for one VM.
     *
     * @param target announces the VM to the target and returns the response
     */
    RegistrationMove(HostMove.Source source, VmSpec vm, Supplier<Reception> target, Deadline end) {
        this.source = source;
        this.awaited = source.calls().timer().in(Duration.ZERO);
        this.vm = vm;
        this.target = target;
        this.end = end;
    }

    /** Announces the VM to the target and returns the response. */
    private Reception tell() {
        Reception reception = target.get();
        awaited = source.calls().timer().in(BEGINNING);
        return reception;
    }

    private static boolean hasIt(Reception there) {
        return there.objections().stream().anyMatch(each -> each.kind().equals(HypervProblem.ALREADY_THERE.name()));
    }

    /**
     * Moves the registration if necessary.
     *
     * @throws HypervisorException if it is still here
     */
    void run() {
        Optional<SystemFacts> here = source.host().find(vm);
        if (here.isEmpty()) {
            return;
        }
        source.host().refuseCopy("hand over", vm, here.get());
        if (source.host().isStorageAway(vm, here.get())) {
            // The target is not told, because it would wait for a registration that cannot come.
            throw VmFailures.storageAway("hand over", vm.id());
        }
        if (here.get().isStorageLost()) {
            LOG.debug("vm {}: another host has its configuration", vm.id());
            return;
        }
        Reception there = tell();
        if (hasIt(there)) {
            LOG.debug("vm {}: its owner has it registered too", vm.id());
            return;
        }
        if (here.get().hasMemory() || here.get().isPassing()) {
            throw VmFailures.refused("hand over", vm.id(), "it is " + here.get().state(), "stop it, or save it");
        }
        refuseIfUnfit(there);
        String guid = here.get().guid();
        if (isUnderWay(here, guid)) {
            awaitEnd(guid);
        } else {
            source.registration().images().ejectingMissing(vm.id(), guid, () -> move(guid, there));
        }
        Optional<SystemFacts> after = source.host().find(vm);
        if (after.isPresent()) {
            throw ErrorCodes.exception(
                    "VM '" + vm.id() + "' has not been handed over",
                    HypervProblem.INVALID_STATE,
                    "its move has ended, and it is here and " + after.get().state());
        }
        LOG.info(
                "vm {}: its registration is handed over to {}",
                vm.id(),
                endpoint(there).host());
    }

    private void refuseIfUnfit(Reception there) {
        if (there.endpoint().isEmpty()) {
            throw new HypervisorException(
                    Kind.UNREACHABLE,
                    "cannot hand VM '" + vm.id() + "' over: " + there.reasons(),
                    HypervProblem.UNREACHABLE.remedy());
        }
    }

    private Endpoint endpoint(Reception there) {
        return Endpoint.parse(vm.id(), there.endpoint());
    }

    private void move(String guid, Reception there) {
        MoveRequest request = MoveRequest.plain(source.calls(), guid, Optional.of(endpoint(there)));
        String what = "cannot hand VM '" + vm.id() + "' over " + request.where();
        MoveRequest checked = new MovePreparation(source.calls(), what, BEGINNING)
                .prepare(request, end::remaining, () -> refuseIfUnfit(tell()));
        migrate(what, guid, checked);
    }

    private void migrate(String what, String guid, MoveRequest request) {
        if (awaited.isOver()) {
            throw ErrorCodes.exception(what, HypervProblem.TIMEOUT, "");
        }
        try {
            HostCalls.JobEnd done =
                    source.calls().run(what, request.call("MigrateVirtualSystemToHost"), end.remaining());
            if (!done.isKnown()) {
                awaitEnd(guid);
            }
        } catch (HypervisorException e) {
            if (ErrorCodes.isUndecided(e)) {
                awaitEnd(guid); // The move may have started without confirmation.
            }
            if (source.host().find(vm).isPresent()) {
                throw e;
            }
        }
    }

    private boolean isUnderWay(Optional<SystemFacts> here, String guid) {
        return here.filter(SystemFacts::isMigrating).isPresent()
                || !source.migration().jobs(guid).isEmpty();
    }

    private void awaitEnd(String guid) {
        Optional<SystemFacts> here = source.host().find(vm);
        while (here.isPresent() && isUnderWay(here, guid)) {
            source.calls().pause("handing VM '" + vm.id() + "' over", end);
            here = source.host().find(vm);
        }
    }
}
