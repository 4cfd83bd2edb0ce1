package io.drover.model;

/**
 * The hypervisor's report on one guest.
 *
 * @param memory bytes in use; 0 if it has no process
 * @param isSending whether its memory is being sent to another host
 * @param message what is wrong with it; empty if nothing is
 * @param hypervisorId the hypervisor's own identifier; empty if the hypervisor uses only names
 * @param definition the host path of the file another host can import it from; empty if unknown or not needed
 * @param isShutDown whether it is off because it was shut down from inside or on its host
 */
public record GuestStatus(
        VmId vm,
        GuestState state,
        long memory,
        boolean isSending,
        String message,
        String hypervisorId,
        String definition,
        boolean isShutDown) {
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
