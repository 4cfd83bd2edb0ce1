package io.drover.engine.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.model.node.LeaseState;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.OutsideAct;
import io.drover.model.vm.VmRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A new agent has to work out who saved or moved a guest without having seen it happen. */
class GuestsAfterAgentRestartTest extends NodeCoreFixture {
    private static final Duration SEVERAL_POLLS = Duration.ofSeconds(10);

    @BeforeEach
    void behaveLikeHyperv() {
        world.hasRegistrations = true;
    }

    /** The host was cut off before it could report the move, so the record says only that the VM is missing. */
    @Test
    void aGuestThatWasMovedHereAndThenSavedByTheWatchdogIsReportedAsFound() {
        world.write(
                placedElsewhere().stopped(NodeWorld.OTHER).withOutsideAct(OutsideAct.Kind.TAKEN_AWAY, NodeWorld.OTHER));
        world.guests.put(VM, GuestState.SAVED);
        restartAfterSelfFencing();
        assertThat(world.core.facts().strays())
                .as("saved memory of unknown origin may be outdated")
                .isEmpty();

        world.give(new NodeEvent.HeldForLease(VM));
        world.pass(SEVERAL_POLLS);

        assertThat(world.core.facts().strays()).containsOnlyKeys(VM);
    }

    /** While no agent runs, the backup starts the guest again and the watchdog process saves it. No poll shows a change. */
    @Test
    void aGuestThatTheWatchdogSavedIsRestoredAlthoughItsRecordBlamesABackup() {
        isRunningHere();
        world.guests.put(VM, GuestState.SAVED);
        world.pass(SEVERAL_POLLS);
        assertThat(record().has(OutsideAct.Kind.SAVED)).isTrue();
        restartAfterSelfFencing();
        assertThat(world.guest(VM)).contains(GuestState.SAVED);

        world.give(new NodeEvent.HeldForLease(VM));
        world.pass(Duration.ofSeconds(1));
        world.give(new NodeEvent.Cleared(List.of(VM)));
        world.pass(SEVERAL_POLLS);

        assertThat(world.guest(VM)).contains(GuestState.RUNNING);
        assertThat(record().outsideAct()).isEmpty();
    }

    /** At the default feature level, the guest would count as a second copy and be turned off. */
    @Test
    void aGuestThatWasMovedHereKeepsRunningWhileTheSettingsAreUnread() {
        world.write(placedElsewhere());
        world.guests.put(VM, GuestState.RUNNING);
        world.start(Optional.empty());
        NodeDecision readSettings = world.asked.stream()
                .filter(asked -> asked instanceof NodeDecision.Read read && read.subject() == WatchedRecord.SETTINGS)
                .findFirst()
                .orElseThrow();
        world.asked.remove(readSettings);
        world.become(LeaseState.HELD);
        world.pass(SEVERAL_POLLS);

        world.give(world.act(readSettings));
        world.pass(SEVERAL_POLLS);

        assertThat(world.guest(VM)).contains(GuestState.RUNNING);
        assertThat(world.core.facts().strays()).containsOnlyKeys(VM);
    }

    private VmRecord placedElsewhere() {
        return world.added(VM).assignedTo(NodeWorld.OTHER).claimedBy(NodeWorld.OTHER, 1);
    }

    private void restartAfterSelfFencing() {
        world.isMarked = true;
        Instant pausesAt = world.now.plusSeconds(3);
        world.rejoin(Optional.of(new InheritedLease(pausesAt, pausesAt.plusSeconds(1), pausesAt.plusSeconds(7))));
        world.become(LeaseState.HELD);
        world.pass(SEVERAL_POLLS);
    }
}
