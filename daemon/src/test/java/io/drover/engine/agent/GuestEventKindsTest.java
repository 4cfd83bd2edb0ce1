package io.drover.engine.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.engine.watchdog.WatchdogRules;
import io.drover.model.VmId;
import io.drover.model.event.EventKind;
import io.drover.model.node.LeaseState;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.ProtectionLevel;
import io.drover.model.vm.VmRecord;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Incidents are told from the kinds of these events. */
class GuestEventKindsTest {
    private static final VmId VM = NodeWorld.vm(1);

    private final NodeWorld world = new NodeWorld();

    GuestEventKindsTest() {
        world.runsHere(VM);
        world.told.clear();
    }

    private List<EventKind> kinds() {
        return world.told.stream()
                .filter(NodeDecision.Tell.class::isInstance)
                .map(tell -> ((NodeDecision.Tell) tell).reason().kind())
                .filter(kind -> kind != EventKind.VM)
                .toList();
    }

    private void leaseIs(LeaseState... states) {
        for (LeaseState state : states) {
            world.become(state);
            world.settle();
        }
    }

    @Test
    void aGuestThatKeepsCrashingIsStartedAndThenGivenBack() {
        for (int i = 0; i < 10; i++) {
            world.guests.put(VM, GuestState.OFF);
            world.pass(Duration.ofSeconds(3));
        }
        assertThat(kinds())
                .startsWith(EventKind.VM_CRASHED, EventKind.VM_STARTED)
                .endsWith(EventKind.VM_GIVEN_BACK);
    }

    @Test
    void aShortLossOfTheLeasePausesAndResumes() {
        leaseIs(LeaseState.ENDING, LeaseState.HELD);
        assertThat(kinds()).containsExactly(EventKind.VM_PAUSED_FOR_LEASE, EventKind.VM_RESUMED);
    }

    @Test
    void aLongLossEndsWithARestore() {
        leaseIs(LeaseState.ENDING, LeaseState.NONE);
        world.pass(WatchdogRules.REST_BEFORE_SAVE);
        leaseIs(LeaseState.GIVEN_UP, LeaseState.HELD);
        assertThat(kinds()).containsExactly(EventKind.VM_PAUSED_FOR_LEASE, EventKind.VM_RESTORED);
    }

    @ParameterizedTest
    @CsvSource({
        "PROTECTED, RUNNING",
        "PROTECTED, OFF",
        "MOVED, RUNNING",
        "MOVED, OFF",
        "WATCHED, RUNNING",
        "WATCHED, OFF"
    })
    void eachCrashIsRecordedOnceWhoeverRestartsTheGuest(ProtectionLevel level, GuestState found) {
        world.change(stored().withSpec(stored().spec().withProtectionLevel(level)));
        world.settle();

        world.lastCrash = 7;
        world.guests.put(VM, found);
        world.pass(Duration.ofSeconds(5));
        world.guests.put(VM, GuestState.RUNNING);
        world.pass(Duration.ofSeconds(30));

        assertThat(kinds()).containsExactly(EventKind.VM_CRASHED, EventKind.VM_STARTED);
        world.rejoin(Optional.empty());
        leaseIs(LeaseState.HELD);
        world.pass(Duration.ofSeconds(5));
        assertThat(stored().failures()).hasSize(1);
        assertThat(stored().desired()).isEqualTo(DesiredState.RUNNING);
    }

    @Test
    void aMonitoredGuestThatStaysOffAfterACrashIsNotStarted() {
        world.change(stored().withSpec(stored().spec().withProtectionLevel(ProtectionLevel.WATCHED)));
        world.settle();

        world.lastCrash = 7;
        world.guests.put(VM, GuestState.OFF);
        world.pass(Duration.ofSeconds(30));

        assertThat(kinds()).containsExactly(EventKind.VM_CRASHED);
        assertThat(stored().desired()).isEqualTo(DesiredState.OFF);
    }

    private VmRecord stored() {
        return Objects.requireNonNull(world.store.get(VM)).record();
    }
}
