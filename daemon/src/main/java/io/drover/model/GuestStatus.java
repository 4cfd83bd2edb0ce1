package io.drover.model;

import java.util.Optional;

/**
 * The hypervisor's report on one guest.
 *
 * @param memory bytes in use; 0 if it has no process
 * @param isSending whether its memory is being sent to another host
 * @param message what is wrong with it; empty if nothing is
 * @param hypervisorId the hypervisor's own identifier; empty if the hypervisor uses only names
 * @param definition the host path of the file another host can import it from; empty if unknown or not needed
 * @param isShutDown whether it is off because it was shut down from inside or on its host
 * @param devices what it runs with, if the record has to say that
 */
public record GuestStatus(
        VmId vm,
        GuestState state,
        long memory,
        boolean isSending,
        String message,
        String hypervisorId,
        String definition,
        boolean isShutDown,
        Optional<GuestHardware> devices) {
    /** Creates the status of a guest whose hypervisor keeps its devices. */
    public GuestStatus(
            VmId vm,
            GuestState state,
            long memory,
            boolean isSending,
            String message,
            String hypervisorId,
            String definition,
            boolean isShutDown) {
        this(vm, state, memory, isSending, message, hypervisorId, definition, isShutDown, Optional.empty());
    }

    public GuestStatus with(GuestHardware found) {
        return new GuestStatus(
                vm, state, memory, isSending, message, hypervisorId, definition, isShutDown, Optional.of(found));
    }

    /** Creates the status of a guest identified only by name. */
    public GuestStatus(VmId vm, GuestState state, long memory, boolean isSending, String message) {
        this(vm, state, memory, isSending, message, "", "", false);
    }

    /** Returns a copy in another state that is not being sent. */
    public GuestStatus in(GuestState next) {
        return new GuestStatus(vm, next, memory, false, message, hypervisorId, definition, false);
    }

    /** Returns whether this is the specified VM rather than another of the same name. */
    public boolean isOf(VmSpec spec) {
        return spec.mayBe(hypervisorId);
    }
}
