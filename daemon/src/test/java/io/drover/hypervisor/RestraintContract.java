package io.drover.hypervisor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.drover.model.VmId;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.ProtectedGuests;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** On every hypervisor, a watchdog process holds exactly the guests on its host's list. */
public abstract class RestraintContract {
    /** It is no plain name, so QEMU knows it by another. */
    private static final VmId LISTED = new VmId("SQL Server 01");

    private static final VmId OTHER = new VmId("files");

    /** A guest, with its hypervisor's identifier, or an empty one. */
    public record Guest(String identifier, Supplier<Optional<GuestState>> state) {
        boolean is(GuestState expected) {
            return state.get().equals(Optional.of(expected));
        }
    }

    /** Starts a guest that its host calls by this name. */
    protected abstract Guest start(VmId name);

    /** Returns the way of a watchdog process that has only just begun, and so has never seen the guests. */
    protected abstract Restraint restraint();

    protected void awaitThat(String what, BooleanSupplier condition) {
        await(what).atMost(Duration.ofMinutes(1)).until(condition::getAsBoolean);
    }

    private static ProtectedGuests listing(Guest guest) {
        return ProtectedGuests.NONE.with(LISTED, new ProtectedGuests.Entry(guest.identifier(), ""));
    }

    void onlyTheFirstIsStopped(Guest listed, Guest other) {
        try (Restraint restraint = restraint()) {
            assertThat(restraint.guests(listing(listed))).containsOnlyKeys(LISTED);

            restraint.hold(LISTED, () -> {});
            awaitThat("it is paused", () -> listed.is(GuestState.PAUSED));
            assertThat(restraint
                            .guests(listing(listed))
                            .get(LISTED)
                            .toCompletableFuture()
                            .join())
                    .as("it runs")
                    .isFalse();
            assertThat(other.state().get()).contains(GuestState.RUNNING);

            assertThat(restraint.endProcess(LISTED) || restraint.turnOff(LISTED, true, () -> true))
                    .isTrue();
            awaitThat("it is gone", () -> restraint.guests(listing(listed)).isEmpty());
            assertThat(other.state().get()).contains(GuestState.RUNNING);
        }
    }

    @Test
    void aGuestThatIsNotListedRunsOn() {
        onlyTheFirstIsStopped(start(LISTED), start(OTHER));
    }

    @Test
    void anEmptyListHoldsNobody() {
        start(LISTED);

        try (Restraint restraint = restraint()) {
            assertThat(restraint.guests(ProtectedGuests.NONE)).isEmpty();
        }
    }

    /** For hypervisors on which people may give a VM any name, also that of another. */
    public abstract static class WithIdentifiers extends RestraintContract {
        @Test
        void aRenamedGuestIsHeld() {
            onlyTheFirstIsStopped(start(new VmId("renamed")), start(OTHER));
        }

        @Test
        void aNamesakeRunsOn() {
            onlyTheFirstIsStopped(start(LISTED), start(LISTED));
        }

        @Test
        void aGuestThatHasTakenTheNameOfARenamedOneRunsOn() {
            onlyTheFirstIsStopped(start(new VmId("renamed")), start(LISTED));
        }
    }
}
