package io.drover.model.report;

import io.drover.model.VmId;
import io.drover.model.operation.MoveProgress;
import io.drover.model.text.Printable;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.Vitals;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * An agent's report on one guest.
 *
 * @param state as reported by the hypervisor
 * @param memory bytes in use
 * @param message what the agent is doing with the guest, or what is wrong; may be empty
 * @param move the progress of an outgoing migration
 * @param isListed whether the node's own disk lists the guest as clustered, so that the lease and watchdog process cover it; an
 *     agent too old to report this lists a guest as soon as it reads its record
 * @param isExpected whether the node was notified of the guest, so that it stays listed without a record for long
 *     enough to write one
 * @param awaited what has to end before it can be started or moved
 * @param isWarmingUp whether the node has started it, and its {@code readyAfter} or {@code readyWhen} is still to come
 * @param isHeld whether Drover has paused it, and resumes it unasked; release 0.7.0 does not say
 * @param vitals whether it does its work
 * @param identifier the hypervisor's; empty if there is none, if the agent is too old to say, and for a standby or
 *     test replica
 * @param nameOnHost what its host calls it; empty if that is its name in the cluster
 */
@RecordBuilder
public record GuestReport(
        VmId vm,
        GuestState state,
        long memory,
        String message,
        Optional<MoveProgress> move,
        boolean isListed,
        boolean isExpected,
        GuestWait awaited,
        boolean isWarmingUp,
        boolean isHeld,
        Vitals vitals,
        String identifier,
        String nameOnHost) {

    public GuestReport {
        message = Printable.line(message);
        nameOnHost = nameOnHost.equals(vm.value()) ? "" : Printable.line(nameOnHost);
    }

    /** Creates a report for a guest covered by the node's lease. */
    public GuestReport(VmId vm, GuestState state, long memory, String message, Optional<MoveProgress> move) {
        this(vm, state, memory, message, move, true, true, GuestWait.NONE, false, false, Vitals.UNKNOWN, "", "");
    }

    /** Says what it waits for, to people; empty if nothing. */
    public String waitsFor() {
        return awaited.text();
    }

    /** Whether the guest takes memory on its node. */
    public boolean isInMemory() {
        return state.isInMemory();
    }

    // Each report is compared with the last, and a record's own method is slow without the second compiler.
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof GuestReport that
                && vm.equals(that.vm)
                && state == that.state
                && memory == that.memory
                && message.equals(that.message)
                && move.equals(that.move)
                && isListed == that.isListed
                && isExpected == that.isExpected
                && Objects.equals(awaited, that.awaited)
                && isWarmingUp == that.isWarmingUp
                && isHeld == that.isHeld
                && vitals == that.vitals
                && identifier.equals(that.identifier)
                && nameOnHost.equals(that.nameOnHost);
    }

    @Override
    public int hashCode() {
        return vm.hashCode();
    }
}
