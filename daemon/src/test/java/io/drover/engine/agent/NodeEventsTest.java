package io.drover.engine.agent;

import static io.drover.engine.agent.NodeWorld.OTHER;
import static io.drover.engine.agent.NodeWorld.SELF;
import static org.assertj.core.api.Assertions.assertThat;

import io.drover.model.node.LeaseState;
import io.drover.model.vm.GuestControl;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.Phase;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What a node tells administrators about the things it does to their guests. */
class NodeEventsTest extends NodeCoreFixture {
    private List<String> events() {
        return world.told.stream()
                .filter(NodeDecision.Tell.class::isInstance)
                .map(told -> ((NodeDecision.Tell) told).reason())
                .map(reason -> reason.severity() + " " + reason.text())
                .toList();
    }

    /** Lets the node go on until it calls the hypervisor in the given way. */
    @Test
    void aStartIsRoutineAndAPauseIsNot() {
        isRunningHere();
        world.become(LeaseState.ENDING);
        world.settle();

        assertThat(events())
                .containsExactly(
                        "INFO is accepted by hv1",
                        "INFO starts on hv1",
                        "WARNING is paused because the lease is expiring on hv1");
    }

    @Test
    void aPauseThatKeepsFailingIsOneError() {
        isRunningHere();
        world.told.clear();
        world.failing.put(GuestControl.PAUSE, 100);

        world.become(LeaseState.ENDING);
        world.pass(Duration.ofSeconds(1));

        assertThat(events()).containsExactly("ERROR could not be paused on hv1: it does not answer");
    }

    @Test
    void aCopyThatWillNotStopIsNamedAndTriedAgainMoreAndMoreSlowly() {
        isRunningHere();
        world.change(record().assignedTo(OTHER).claimedBy(OTHER, 1));

        for (int millis : List.of(50, 100, 200)) {
            long id = world.await(GuestCall.Kind.TURN_OFF_COPY).id();
            world.give(new NodeEvent.Failed(VM, id, FailureKind.OTHER, "it hangs", "restart the host"));
            world.settle();
            assertThat(world.core.wakeAt()).contains(world.now.plusMillis(millis));
            world.now = world.now.plusMillis(millis);
            world.give(new NodeEvent.Tick());
        }

        assertThat(events())
                .contains("WARNING has a copy that could not be turned off on hv1: it hangs; restart the host");
    }

    @Test
    void aRecoveryTellsWhatItDestroysAndReadsTheRecordAgain() {
        world.write(world.added(VM)
                .assignedTo(OTHER)
                .claimedBy(OTHER, 1)
                .migrating(new Phase.Migrating(OTHER, 1, SELF, OPERATION, 1)));
        world.guests.put(VM, GuestState.ARRIVED);
        world.start(Optional.empty());
        world.become(LeaseState.HELD);

        world.give(world.act(world.await(GuestCall.Kind.RECOVERY_DESTROY)));
        assertThat(world.isAsked(NodeDecision.ReadRecord.class)).isTrue();
        world.settle();

        assertThat(events())
                .satisfiesExactly(
                        event -> assertThat(event)
                                .startsWith("INFO a copy is destroyed: it is left over from an incomplete migration"),
                        event -> assertThat(event).startsWith("WARNING its interrupted move is resolved"));
    }
}
