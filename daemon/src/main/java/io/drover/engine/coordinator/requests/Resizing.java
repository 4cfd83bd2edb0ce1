package io.drover.engine.coordinator.requests;

import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.Reports;
import io.drover.model.VmId;
import io.drover.model.remedy.Action;
import io.drover.model.remedy.ActionKind;
import io.drover.model.remedy.Remedy;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.Phase;
import io.drover.model.vm.VmRecord;
import io.drover.model.vm.VmSpec;
import java.util.Optional;

/**
 * Decides whether a VM's memory and processors may change. Placement and the target of a migration take the record for
 * the truth, so it must never differ from a guest that has memory.
 */
final class Resizing {
    private static final long HYPERV_STEP = 2L << 20;

    private Resizing() {}

    static boolean isResized(VmSpec before, VmSpec after) {
        return before.memory() != after.memory() || before.cpus() != after.cpus();
    }

    /** Returns the refusal, or empty if the VM may get this size. */
    static Optional<Verdict> refusal(ClusterView view, VmRecord vm, VmSpec next) {
        if (!isResized(vm.spec(), next) || isAlreadyTrue(view, vm, next)) {
            return Optional.empty();
        }
        String what = "VM '" + vm.id() + "' is not changed";
        VmId name = vm.id();
        if (!vm.spec().hypervisorId().isEmpty() && next.memory() % HYPERV_STEP != 0) {
            return Optional.of(Verdicts.refused(
                    what,
                    "Hyper-V takes memory in steps of 2 MiB",
                    Remedy.of(Action.setVm(name, "memory", 2 * (next.memory() / HYPERV_STEP + 1) + "MiB"))));
        }
        boolean hasMemory = view.nodes().values().stream()
                .flatMap(node -> node.guest(vm.id()).stream())
                .anyMatch(guest -> guest.state() != GuestState.OFF);
        boolean isOff = vm.phase() instanceof Phase.Stopped
                && !hasMemory
                && new Round(view).operationOn(vm.id()).isEmpty();
        return isOff
                ? Optional.empty()
                : Optional.of(Verdicts.refused(
                        what,
                        "memory and processors change only while it is off",
                        Remedy.of(ActionKind.STOP_VM, name),
                        Remedy.of("then repeat this, and start it again")));
    }

    /** Says when an accepted size takes effect, to follow the list of changes. */
    static String effect(VmRecord vm) {
        return vm.phase() instanceof Phase.Stopped
                ? "; it gets that size at its next start"
                : "; it runs with that memory already";
    }

    /** Whether only the memory changes, to what the guest has: it was changed in the hypervisor. */
    private static boolean isAlreadyTrue(ClusterView view, VmRecord vm, VmSpec next) {
        return next.cpus() == vm.spec().cpus()
                && vm.phase() instanceof Phase.Placed placed
                && Reports.guest(view, vm.id(), placed.owner())
                        .filter(guest -> guest.memory() == next.memory())
                        .isPresent();
    }
}
