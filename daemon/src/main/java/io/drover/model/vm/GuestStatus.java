package io.drover.model.vm;

import io.drover.model.VmId;
import io.soabase.recordbuilder.core.RecordBuilder;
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
 * @param busyWith what the host is doing with it that others must wait for, such as "a backup"; empty if nothing
 * @param replicationRole its part in Hyper-V Replica
 * @param vitals whether it does its work
 * @param isEndingUnknown whether it is off, and the host cannot tell yet whether it crashed or was shut down
 * @param lastCrash identifies its last known crash on this host, also if it runs again; 0 if there is none, or if the
 *     hypervisor never restarts a guest by itself
 * @param nameOnHost what its host calls it; empty if the hypervisor has no names of its own
 */
@RecordBuilder
public record GuestStatus(
        VmId vm,
        GuestState state,
        long memory,
        boolean isSending,
        String message,
        String hypervisorId,
        String definition,
        boolean isShutDown,
        Optional<GuestHardware> devices,
        String busyWith,
        ReplicationRole replicationRole,
        Vitals vitals,
        boolean isEndingUnknown,
        long lastCrash,
        String nameOnHost)
        implements GuestStatusBuilder.With {
    /** Creates the status of a guest that nobody else is busy with. */
    public GuestStatus(
            VmId vm,
            GuestState state,
            long memory,
            boolean isSending,
            String message,
            String hypervisorId,
            String definition,
            boolean isShutDown) {
        this(
                vm,
                state,
                memory,
                isSending,
                message,
                hypervisorId,
                definition,
                isShutDown,
                Optional.empty(),
                "",
                ReplicationRole.NONE,
                Vitals.UNKNOWN,
                false,
                0,
                "");
    }

    /** Creates the status of a guest identified only by name. */
    public GuestStatus(VmId vm, GuestState state, long memory, boolean isSending, String message) {
        this(vm, state, memory, isSending, message, "", "", false);
    }

    /** See {@link ReplicationRole#isReplica}. */
    public boolean isReplica() {
        return replicationRole.isReplica();
    }

    /** Returns whether it has crashed since a status that had the given {@link #lastCrash}. */
    public boolean hasCrashedSince(long knownCrash) {
        return lastCrash != 0 && lastCrash != knownCrash;
    }

    /** Returns a copy in another state that is not being sent. */
    public GuestStatus in(GuestState next) {
        return new GuestStatus(vm, next, memory, false, message, hypervisorId, definition, false);
    }

    /** Returns whether it has the specified VM's identifier. A copy of that VM has it too. */
    public boolean isOf(VmSpec spec) {
        return spec.mayBe(hypervisorId);
    }

    /** Returns whether it is known to be defined by another file than the specified VM. */
    public boolean hasOtherFilesThan(VmSpec spec) {
        return !definition.isEmpty() && !spec.definition().isEmpty() && !definition.equalsIgnoreCase(spec.definition());
    }
}
