package io.drover.engine.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.model.vm.GuestState;
import io.drover.model.vm.OutsideAct;
import io.drover.model.vm.Phase;
import io.drover.model.vm.Vitals;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An owner is asked about its VM, which somebody has started on another host. */
class FoundElsewhereTest extends NodeCoreFixture {
    private void isAskedWhile(GuestState state, Vitals vitals) {
        world.hasRegistrations = true;
        isRunningHere();
        world.pass(Duration.ofMinutes(1));
        world.guests.put(VM, state);
        world.vitals = vitals;
        world.change(record().withOutsideAct(OutsideAct.Kind.FOUND, NodeWorld.OTHER));
        world.pass(Duration.ofSeconds(3));
    }

    @Test
    void aGuestThatRunsKeepsItsPlace() {
        isAskedWhile(GuestState.RUNNING, Vitals.BEATING);

        assertThat(record().has(OutsideAct.Kind.DOUBLED)).isTrue();
        assertThat(world.guest(VM)).contains(GuestState.RUNNING);
    }

    @ParameterizedTest
    @CsvSource({"PAUSED, UNKNOWN", "PAUSED, STALLED", "RUNNING, STALLED"})
    void aGuestThatStandsStillGivesWay(GuestState state, Vitals vitals) {
        isAskedWhile(state, vitals);

        assertThat(record().phase()).isInstanceOf(Phase.Stopped.class);
        assertThat(world.guest(VM)).as("until the other host has the VM").contains(state);

        world.change(record().assignedTo(NodeWorld.OTHER).claimedBy(NodeWorld.OTHER, 1));
        world.pass(Duration.ofSeconds(3));
        assertThat(world.guest(VM).filter(GuestState::isInMemory)).isEmpty();
    }
}
