package io.drover.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.model.vm.GuestState;
import io.drover.model.vm.Phase;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Migrations of which one side dies, or the stream, at each point. */
class MigrationDeathsTest extends TwoAgents {
    // ---- the target dies

    @ParameterizedTest
    @EnumSource(FakeHosts.Gate.class)
    void whenTheTargetDiesBeforeTheHandOverTheSourceTakesTheGuestBack(FakeHosts.Gate gate) {
        hosts.hold(gate);
        begin();
        awaitAt(gate);
        b.die();
        awaitStreamBreakSeenBy(a);
        hosts.release(gate);
        await().until(() -> record().phase().equals(new Phase.Placed(A, 1)));
        await().until(() -> a.guest(VM).equals(Optional.of(GuestState.RUNNING)));
        b = new TestAgent(B, 2, hosts, records);
        await().until(() -> {
            b.recover(VM);
            return b.guest(VM).isEmpty();
        });
    }

    @Test
    void theSourceDropsItsCopyIfTheTargetDiesAfterTheHandOver() {
        hosts.hold(FakeHosts.Gate.DEPARTED);
        begin();
        awaitAt(FakeHosts.Gate.DEPARTED);
        hosts.host(B).isResumeFailing = true;
        hosts.host(B).isSilent = true;
        hosts.release(FakeHosts.Gate.DEPARTED);
        // It has been told to resume the guest, could not, and cannot find out what has become of it.
        await().until(() -> hosts.host(B).looksInVain.get() > 0);
        b.die();
        await().until(() -> a.log.says("after the hand-over"));
        assertThat(a.guest(VM)).contains(GuestState.DEPARTED);
        assertThat(record().phase()).isInstanceOf(Phase.Migrating.class);
        hosts.host(B).isSilent = false;
        hosts.host(B).forget(VM);
        b = new TestAgent(B, 2, hosts, records);
        b.recover(VM);
        settled(a);
        // The guest may have run at the target, and written to its disks: it has to start anew.
        assertThat(record().phase()).isEqualTo(new Phase.Stopped(Optional.of(A)));
        assertThat(a.guest(VM)).isNotEqualTo(Optional.of(GuestState.RUNNING));
    }

    @Test
    void whenTheTargetDiesBeforeItsCommitItsNextProcessCommits() {
        hosts.hold(FakeHosts.Gate.DEPARTED);
        begin();
        awaitAt(FakeHosts.Gate.DEPARTED);
        records.setUnreachable(true);
        hosts.release(FakeHosts.Gate.DEPARTED);
        await().until(() -> b.guest(VM).equals(Optional.of(GuestState.RUNNING)));
        b.die();
        records.setUnreachable(false);
        b = new TestAgent(B, 2, hosts, records);
        b.recover(VM);
        settled(a);
        assertThat(record().phase()).isEqualTo(new Phase.Placed(B, 2));
        assertThat(a.guest(VM)).isEmpty();
    }

    @Test
    void whenTheGuestDoesNotResumeTheTargetSaysSoAndTheSourceGoesOn() {
        hosts.host(B).isResumeFailing = true;
        begin();
        settled(a, b);
        assertThat(record().phase()).isEqualTo(new Phase.Placed(A, 1));
        assertThat(record().lastMigration().orElseThrow().reason()).contains("does not resume");
        assertThat(a.guest(VM)).contains(GuestState.RUNNING);
        assertThat(b.guest(VM)).isEmpty();
    }

    // ---- the source dies

    /** During the copy, or with a complete guest at the target. */
    @ParameterizedTest
    @EnumSource(names = {"COPY", "DEPARTED"})
    void theNextAgentTakesTheGuestBackIfTheSourceDiesBeforeTheHandOver(FakeHosts.Gate at) {
        hosts.hold(at);
        begin();
        awaitAt(at);
        a.die();
        settled(b);
        assertThat(b.guest(VM)).isEmpty();
        assertThat(record().phase()).isInstanceOf(Phase.Migrating.class);
        assertThat(record().lastMigration()).isPresent();
        a = new TestAgent(A, 2, hosts, records);
        await().until(() -> {
            a.recover(VM);
            return record().phase().equals(new Phase.Placed(A, 2))
                    && a.guest(VM).equals(Optional.of(GuestState.RUNNING));
        });
    }

    @Test
    void whenTheSourceDiesAfterTheHandOverTheTargetHasTheGuest() {
        hosts.hold(FakeHosts.Gate.DEPARTED);
        begin();
        awaitAt(FakeHosts.Gate.DEPARTED);
        records.setUnreachable(true);
        hosts.release(FakeHosts.Gate.DEPARTED);
        await().until(() -> b.guest(VM).equals(Optional.of(GuestState.RUNNING)));
        a.die();
        records.setUnreachable(false);
        settled(b);
        assertThat(record().phase()).isEqualTo(new Phase.Placed(B, 1));
    }

    @Test
    void aStreamCutAfterTheHandOverChangesNothing() {
        hosts.hold(FakeHosts.Gate.DEPARTED);
        begin();
        awaitAt(FakeHosts.Gate.DEPARTED);
        records.setUnreachable(true);
        hosts.release(FakeHosts.Gate.DEPARTED);
        await().until(() -> b.guest(VM).equals(Optional.of(GuestState.RUNNING)));
        b.cutConnections();
        await().until(() -> a.log.says("after the hand-over"));
        records.setUnreachable(false);
        settled(a, b);
        assertThat(record().phase()).isEqualTo(new Phase.Placed(B, 1));
        assertThat(a.guest(VM)).isEmpty();
    }

    @Test
    void aTargetThatCannotBeReachedLeavesTheGuestAtTheSource() {
        b.die();
        begin();
        settled(a);
        assertThat(record().phase()).isEqualTo(new Phase.Placed(A, 1));
        assertThat(record().lastMigration().orElseThrow().reason()).contains("stream to node b broke");
    }
}
