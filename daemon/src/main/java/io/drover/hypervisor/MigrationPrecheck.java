package io.drover.hypervisor;

import io.drover.model.Finding;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.GuestStatus;
import io.drover.model.vm.StoragePlan;
import io.drover.model.vm.VmSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Basic pre-migration checks for a hypervisor that has none of its own and does not move files: the guest is on the
 * right host, and there is memory for it. Same rules as {@link Hypervisor}.
 */
public final class MigrationPrecheck {
    private static final long MEBI = 1L << 20;

    private final Hypervisor host;

    public MigrationPrecheck(Hypervisor host) {
        this.host = host;
    }

    /** See {@link LiveMigration#examine}. */
    public Reception examine(String endpoint, VmSpec vm, StoragePlan plan) {
        List<Finding<String>> objections = new ArrayList<>();
        state(vm)
                .filter(state -> state != GuestState.OFF)
                .ifPresent(state -> objections.add(Finding.defeating(
                        "ALREADY_THERE",
                        "VM '" + vm.id() + "' is " + state + " at the target already",
                        "stop or remove the copy that is there")));
        long free = host.load().memoryFree();
        if (vm.memory() > free) {
            objections.add(Finding.defeating(
                    "NO_RESOURCES",
                    "VM '" + vm.id() + "' needs " + vm.memory() / MEBI + " MiB, the target has " + free / MEBI
                            + " MiB free",
                    "free memory there or choose another target"));
        }
        files(vm, plan).ifPresent(objections::add);
        return new Reception(endpoint, "", host.facts().networks(), objections);
    }

    /** See {@link LiveMigration#check}. */
    public List<Finding<String>> check(VmSpec vm, StoragePlan plan) {
        List<Finding<String>> objections = new ArrayList<>();
        Optional<GuestStatus> guest = guest(vm);
        boolean isInMemory = guest.map(GuestStatus::state)
                .filter(state -> state == GuestState.RUNNING || state == GuestState.PAUSED)
                .isPresent();
        if (guest.isEmpty()) {
            objections.add(Finding.defeating(
                    "NOT_FOUND", "VM '" + vm.id() + "' is not on this host", "look for it on the other hosts"));
        } else if (!isInMemory) {
            objections.add(Finding.defeating(
                    "INVALID_STATE",
                    "VM '" + vm.id() + "' is " + guest.get().state(),
                    "only a running guest can be live migrated"));
        } else if (guest.get().isSending()) {
            objections.add(Finding.defeating(
                    "INVALID_STATE", "VM '" + vm.id() + "' is being sent already", "wait for that to finish"));
        }
        files(vm, plan).ifPresent(objections::add);
        return List.copyOf(objections);
    }

    private static Optional<Finding<String>> files(VmSpec vm, StoragePlan plan) {
        return plan.isEmpty()
                ? Optional.empty()
                : Optional.of(Finding.defeating(
                        "UNSUPPORTED",
                        "the files of VM '" + vm.id() + "' are not moved: this hypervisor does not move files",
                        "move it without --with-storage and --disk"));
    }

    private Optional<GuestState> state(VmSpec vm) {
        return guest(vm).map(GuestStatus::state);
    }

    private Optional<GuestStatus> guest(VmSpec vm) {
        return host.guests().stream()
                .filter(guest -> guest.vm().equals(vm.id()))
                .findFirst();
    }
}
