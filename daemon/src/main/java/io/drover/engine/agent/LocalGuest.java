package io.drover.engine.agent;

import io.drover.model.OperationId;
import io.drover.model.vm.GuestState;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Instant;
import java.util.Optional;

/**
 * An agent's in-memory state for one VM.
 *
 * @param state the state the hypervisor last reported; empty if it has no such guest
 * @param isShutDown the guest is off because it was shut down from inside or on its host
 * @param isLostWithHost it has not run since its host has booted
 * @param startable the next start does not count as a failure: the VM was claimed and has not run here yet, or its
 *     failure is already recorded
 * @param seen migration attempts up to this one were begun here or predate the agent's start
 * @param hasSession a migration of the VM is in progress here
 * @param isLastHere no node has had the VM between this one and its present owner, as far as this process knows; only
 *     then does saved memory still match the disks
 * @param notBefore the earliest time to attempt a start
 * @param lateStartUntil until when a failed or abandoned start may still take effect
 * @param ending why it is off, if it is and that is known
 */
@RecordBuilder
public record LocalGuest(
        Optional<GuestState> state,
        boolean isShutDown,
        boolean isLostWithHost,
        boolean startable,
        Optional<Attempt> seen,
        boolean hasSession,
        boolean isLastHere,
        Optional<Instant> notBefore,
        Optional<Instant> lateStartUntil,
        String ending)
        implements LocalGuestBuilder.With {

    /** One attempt by an operation to migrate the VM. */
    public record Attempt(OperationId operation, int number) {}

    /** The state of a newly discovered VM. */
    public static final LocalGuest UNKNOWN = new LocalGuest(
            Optional.empty(),
            false,
            false,
            false,
            Optional.empty(),
            false,
            false,
            Optional.empty(),
            Optional.empty(),
            "");
}
