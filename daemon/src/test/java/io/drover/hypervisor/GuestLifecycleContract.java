package io.drover.hypervisor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.drover.hypervisor.HypervisorException.Kind;
import io.drover.model.VmId;
import io.drover.model.report.DiskUse;
import io.drover.model.vm.GuestControl;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.VmSpec;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** The part of {@link HypervisorContract} about starting, pausing, saving and stopping guests. */
public abstract class GuestLifecycleContract extends HypervisorFixture {

    @Test
    void startedGuestRunsAndASecondStartChangesNothing() {
        assertThat(host(A).guests()).isEmpty();
        host(A).start(vm(VM));
        assertThat(state(A)).contains(GuestState.RUNNING);
        awaitCounting(A);
        long before = counter(A, VM);
        host(A).start(vm(VM));
        awaitCounting(A);
        assertThat(counter(A, VM)).as("it was not started anew").isGreaterThan(before);
        assertThat(host(A).guests()).hasSize(1);
        assertThat(host(A).guests().get(0).memory()).isEqualTo(vm(VM).memory());
    }

    @Test
    void hostTellsWhatItIsAndHowMuchIsFree() {
        HostFacts facts = host(A).facts();
        assertThat(facts.memory()).isPositive();
        assertThat(facts.cpus()).isPositive();
        assertThat(facts.cpuFeatures()).isNotEmpty();
        assertThat(facts.machine()).isNotEmpty();
        assertThat(facts.version()).isNotEmpty();
        assertThat(host(B).facts().withBootedAt(facts.bootedAt())).isEqualTo(facts);
        assertThat(host(A).load().memoryFree()).isEqualTo(facts.memory());
        host(A).start(vm(VM));
        assertThat(host(A).load().memoryFree()).isEqualTo(facts.memory() - vm(VM).memory());
        assertThat(host(A).load().cpuLoad()).isBetween(0.0, 1.0);
    }

    @Test
    void pauseHoldsTheGuestAndResumeLetsItGoOn() {
        started();
        host(A).control(VM, GuestControl.PAUSE);
        host(A).control(VM, GuestControl.PAUSE);
        assertThat(state(A)).contains(GuestState.PAUSED);
        long held = counter(A, VM);
        assertThat(host(A).load().memoryFree()).isLessThan(host(A).facts().memory());
        assertThat(counter(A, VM)).isEqualTo(held);
        assertRefused(Kind.REFUSED, () -> host(A).forget(VM));
        host(A).control(VM, GuestControl.RESUME);
        host(A).control(VM, GuestControl.RESUME);
        assertThat(state(A)).contains(GuestState.RUNNING);
        awaitCounting(A);
        assertThat(counter(A, VM)).isGreaterThan(held);
    }

    @Test
    void savedGuestHasNoMemoryAndGoesOnWhereItWasAfterRestore() {
        started();
        long before = counter(A, VM);
        host(A).control(VM, GuestControl.SAVE);
        assertThat(state(A)).contains(GuestState.SAVED);
        assertThat(host(A).guests().get(0).memory()).isZero();
        long saved = counter(A, VM);
        assertThat(saved).isGreaterThanOrEqualTo(before);
        assertRefused(Kind.REFUSED, () -> host(A).start(vm(VM)));
        restartAgent(A);
        assertThat(state(A)).contains(GuestState.SAVED);
        host(A).control(VM, GuestControl.RESTORE);
        assertThat(state(A)).contains(GuestState.RUNNING);
        awaitCounting(A);
        assertThat(counter(A, VM)).isGreaterThan(saved);
        host(A).stop(VM, Duration.ZERO);
        assertThat(state(A)).as("its saved memory is used up").contains(GuestState.OFF);
    }

    @Test
    void stopTurnsOffOnceAndForgetLeavesNothing() {
        started();
        assertRefused(Kind.REFUSED, () -> host(A).forget(VM));
        host(A).stop(VM, Duration.ofMillis(100));
        assertThat(state(A)).contains(GuestState.OFF);
        host(A).stop(VM, Duration.ZERO);
        assertThat(host(A).load().memoryFree()).isEqualTo(host(A).facts().memory());
        host(A).forget(VM);
        host(A).forget(VM);
        assertThat(host(A).guests()).isEmpty();
        host(A).stop(VM, Duration.ZERO);
    }

    @Test
    void guestThatIsNotToBeStoppedAfterAllRunsOn() {
        started();
        host(A).shutDown(VM, Duration.ofMinutes(1), () -> false);
        host(A).turnOff(VM, () -> false);
        assertThat(state(A)).contains(GuestState.RUNNING);
        awaitCounting(A);
    }

    @Test
    void onlyAGuestThatRunsIsTurnedOffIfRunningAndOnlyIfThatIsWanted() {
        assertThat(host(A).turnOffIfRunning(VM, () -> true)).isFalse();
        started();
        assertThat(host(A).turnOffIfRunning(VM, () -> false)).isFalse();
        host(A).control(VM, GuestControl.PAUSE);
        assertThat(host(A).turnOffIfRunning(VM, () -> true)).isFalse();
        assertThat(state(A)).contains(GuestState.PAUSED);

        host(A).control(VM, GuestControl.RESUME);
        assertThat(host(A).turnOffIfRunning(VM, () -> true)).isTrue();
        awaitThat(
                "that it is off", () -> state(A).filter(GuestState::isInMemory).isEmpty());
        assertThat(host(A).turnOffIfRunning(VM, () -> true)).isFalse();
    }

    @Test
    void commandsForAGuestThatIsNotThereAreRefused() {
        assertRefused(Kind.NO_SUCH_GUEST, () -> host(A).control(VM, GuestControl.PAUSE));
        assertRefused(Kind.NO_SUCH_GUEST, () -> host(A).control(VM, GuestControl.RESUME));
    }

    @Test
    void diskThatIsOpenElsewhereRefusesTheStart() {
        started();
        assertRefused(Kind.STORAGE_LOCKED, () -> host(B).start(vm(VM)));
        assertThat(state(B).filter(GuestState::isExecuting)).isEmpty();
        host(A).control(VM, GuestControl.PAUSE);
        assertRefused(Kind.STORAGE_LOCKED, () -> host(B).start(vm(VM)));
        host(A).stop(VM, Duration.ZERO);
        if (isStartedAnywhere()) {
            host(B).start(vm(VM));
            assertThat(state(B)).contains(GuestState.RUNNING);
        }
    }

    /** For the adapters that can test locks within one process. */
    protected final void assertDisksAreOpenOnlyWhileTheGuestIsInMemory() {
        started();
        assertThat(host(B).diskUse(vm(VM))).isEqualTo(DiskUse.OPEN);
        host(A).control(VM, GuestControl.PAUSE);
        assertThat(host(B).diskUse(vm(VM))).isEqualTo(DiskUse.OPEN);
        host(A).control(VM, GuestControl.SAVE);
        assertThat(host(B).diskUse(vm(VM))).isEqualTo(DiskUse.FREE);
        host(A).control(VM, GuestControl.DISCARD_SAVED_STATE);
        assertThat(host(B).diskUse(vm(VM))).isEqualTo(DiskUse.FREE);
    }

    @Test
    void guestThatIsTooLargeIsRefused() {
        long memory = host(A).facts().memory();
        VmSpec large = VmSpec.of(new VmId("large"), memory + (1L << 20));
        assertRefused(Kind.OUT_OF_MEMORY, () -> host(A).start(large));
        assertRefused(Kind.OUT_OF_MEMORY, () -> host(A).migration().receive(large));
    }

    @Test
    void callThatHangsIsGivenUpWhileItHangsAndTheGuestCanBeHadAgain() {
        started();
        hang(A, VM);
        HypervisorException failure =
                catchThrowableOfType(HypervisorException.class, () -> host(A).control(VM, GuestControl.PAUSE));
        assertThat(failure).as("it must not be taken for done").isNotNull();
        assertThat(failure.kind()).isIn(Kind.UNREACHABLE, Kind.TIMEOUT);
        goOn(A, VM);
        awaitThat("that it is there", () -> state(A).isPresent());
        host(A).control(VM, GuestControl.RESUME);
        assertStillRunning(A);
    }

    @Test
    void callThatHangsDoesNothingToAGuestThatIsRestarted() {
        started();
        hang(A, VM);
        var unusedFailure =
                catchThrowableOfType(HypervisorException.class, () -> host(A).control(VM, GuestControl.PAUSE));
        goOn(A, VM);
        host(A).stop(VM, Duration.ZERO);
        started();
        assertStillRunning(A);
    }
}
