package io.drover.model;

/**
 * What the hypervisor says of one guest.
 *
 * @param vm its name
 * @param state what it does
 * @param memory bytes that it holds; 0 if it has no process
 * @param isSending whether its memory is being sent to another host now
 * @param message what is wrong with it; empty if nothing is
 * @param hypervisorId the hypervisor's own identifier of it; empty if names are all that this hypervisor has
 * @param definition the file by which another host can be given it, as hosts see it; empty if not known or not needed
 * @param isShutDown it is off since somebody has shut it down from inside, or at its host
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
    /** One that is known by its name alone. */
    public GuestStatus(VmId vm, GuestState state, long memory, boolean isSending, String message) {
        this(vm, state, memory, isSending, message, "", "", false);
    }

    /** The same guest in another state, nothing being sent. */
    public GuestStatus in(GuestState next) {
        return new GuestStatus(vm, next, memory, false, message, hypervisorId, definition, false);
    }

    /** Whether it is the VM of a specification, and not another one of the same name. */
    public boolean isOf(VmSpec spec) {
        return spec.mayBe(hypervisorId);
    }
}
