package io.drover.engine.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.model.UsualSettings;
import io.drover.model.settings.ClusterSettings;
import io.drover.model.settings.FailoverPolicy;
import io.drover.model.settings.FailoverPolicyBuilder;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.Phase;
import io.drover.model.vm.VmFailure;
import io.drover.model.vm.VmRecord;
import io.drover.model.vm.VmSpec;
import io.drover.model.vm.VmSpecBuilder;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** When an agent restarts a failed guest, and when it gives the VM back. */
class RestartDutiesTest extends DutiesFixture {

    @Test
    void aStoppedGuestCountsAsAFailureBeforeItRestarts() {
        VmRecord record = record(phase("placed"));
        Duty.Store failure = (Duty.Store) next(record, guest(GuestState.OFF)).orElseThrow();

        assertThat(failure.next().failures()).containsExactly(new VmFailure(NOW, SELF, "was found not running", 3));
        assertThat(failure.next().phase()).isEqualTo(record.phase());
        assertThat(failure.next().failed()).isFalse();
        assertThat(next(failure.next(), guest(GuestState.OFF).withStartable(true)))
                .contains(GuestCall.of(GuestCall.Kind.START));
    }

    @Test
    void afterTooManyFailuresWithinAnHourItIsGivenBackForAnotherNode() {
        VmRecord record = record(phase("placed"));
        for (int i = 1; i <= 3; i++) {
            record = DUTIES.failed(record, "no disk", NOW.plus(Duration.ofMinutes(15L * i)))
                    .next();
            assertThat(record.failed()).isFalse();
            assertThat(record.phase()).isInstanceOf(Phase.Placed.class);
        }
        Duty.Store last = DUTIES.failed(record, "no disk", NOW.plus(Duration.ofMinutes(60)));

        assertThat(last.next().failed()).isFalse();
        assertThat(last.next().phase()).isEqualTo(new Phase.Stopped(Optional.of(SELF)));
        assertThat(last.next().failures()).hasSize(4);
        assertThat(last.why()).isEqualTo("is given back: no disk; failed 4 times on hv1");
        assertThat(next(last.next(), guest(GuestState.OFF))).isEmpty();
    }

    @Test
    void failuresOfAnEarlierStayDoNotCountAgainstTheNextTry() {
        VmRecord record = record(phase("placed"));
        for (int i = 0; i < 4; i++) {
            record = DUTIES.failed(record, "no disk", NOW.plusSeconds(i)).next();
        }
        VmRecord again = record.assignedTo(SELF).claimedBy(SELF, INCARNATION);

        assertThat(DUTIES.failed(again, "no disk", NOW.plusSeconds(9)).next().phase())
                .isInstanceOf(Phase.Placed.class);
    }

    @Test
    void theWindowInWhichFailuresCountIsTheClusters() {
        FailoverPolicy policy = UsualSettings.NEWEST.failover();
        ClusterSettings minute = UsualSettings.NEWEST.withFailover(FailoverPolicyBuilder.builder(policy)
                .restartWindow(Duration.ofMinutes(1))
                .build());
        VmRecord record = record(phase("placed"));
        for (int i = 0; i < 12; i++) {
            record = DUTIES.failed(record, "no disk", minute, NOW.plusSeconds(20L * i))
                    .next();
            assertThat(record.phase()).isInstanceOf(Phase.Placed.class);
        }
    }

    @Test
    void nothingIsStartedAgainUnaskedInASuspendedCluster() {
        ClusterSettings suspended = UsualSettings.NEWEST.withFailover(
                UsualSettings.NEWEST.failover().suspended(Optional.empty(), "network work"));
        VmRecord record = record(phase("placed"));

        assertThat(DUTIES.next(record, guest(GuestState.OFF), suspended, NOW)).isEmpty();
        assertThat(DUTIES.next(record, guest(GuestState.OFF).withStartable(true), suspended, NOW))
                .contains(GuestCall.of(GuestCall.Kind.START));
    }

    @Test
    void aVmThatGoesOffAtLastAfterItCouldNotBeStoppedIsNotFailedAnyMore() {
        VmRecord record = record(ADDED.withDesired(DesiredState.OFF).withFailed(true), phase("placed"));
        Duty.Store end = (Duty.Store) next(record, guest(GuestState.OFF)).orElseThrow();

        assertThat(end.next().failed()).isFalse();
        assertThat(end.next().phase()).isInstanceOf(Phase.Stopped.class);
    }

    @Test
    void failuresOfMoreThanAnHourAgoDoNotCount() {
        VmRecord record = record(phase("placed"));
        for (int i = 0; i < 12; i++) {
            record = DUTIES.failed(record, "no disk", NOW.plus(Duration.ofMinutes(20L * i)))
                    .next();
            assertThat(record.phase()).isInstanceOf(Phase.Placed.class);
        }
        assertThat(record.failures()).hasSize(12);
    }

    @Test
    void aVmThatMayNotBeRestartedIsGivenBackAtItsFirstFailure() {
        VmRecord record = withRestarts(0);

        assertThat(DUTIES.failed(record, "no disk", NOW).next().phase()).isInstanceOf(Phase.Stopped.class);
    }

    @Test
    void evenAnEndlessLimitEndsAFailureLoop() {
        VmRecord record = withRestarts(1000);
        for (int i = 0; i < VmRecord.FAILURES_KEPT; i++) {
            assertThat(record.phase()).isInstanceOf(Phase.Placed.class);
            record = DUTIES.failed(record, "no disk", NOW.plusSeconds(i)).next();
        }
        assertThat(record.phase()).isInstanceOf(Phase.Stopped.class);
    }

    private static VmRecord withRestarts(int most) {
        VmSpec spec = ADDED.spec();
        VmSpec limited = VmSpec.of(spec.id(), spec.memory()).withMaxRestarts(most);
        return record(VmRecord.added(limited, DesiredState.RUNNING), phase("placed"));
    }

    @Test
    void aStartThatMustWaitIsNotTriedBefore() {
        LocalGuest guest = guest(GuestState.OFF).withStartable(true).withNotBefore(Optional.of(NOW.plusSeconds(2)));
        VmRecord record = record(phase("placed"));

        assertThat(next(record, guest)).isEmpty();
        assertThat(DUTIES.next(record, guest, UsualSettings.NEWEST, NOW.plusSeconds(2)))
                .contains(GuestCall.of(GuestCall.Kind.START));
    }

    @ParameterizedTest
    @CsvSource({"false, OFF", "true, RUNNING"})
    void aGuestThatItsUserShutDownStaysOffUnlessItsSettingSaysOtherwise(boolean restarts, DesiredState desired) {
        VmRecord vm = ADDED.withSpec(VmSpecBuilder.builder(ADDED.spec())
                .restartAfterShutdown(restarts)
                .build());
        Duty duty = next(record(vm, phase("placed")), guest(GuestState.OFF).withIsShutDown(true))
                .orElseThrow();
        assertThat(((Duty.Store) duty).next().desired()).isEqualTo(desired);
    }
}
