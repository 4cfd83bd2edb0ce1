package io.drover.engine.agent;

import static io.drover.engine.agent.NodeWorld.SELF;
import static org.assertj.core.api.Assertions.assertThat;

import io.drover.model.VmId;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.Phase;
import io.drover.model.vm.Priority;
import io.drover.model.vm.VmFailure;
import io.drover.model.vm.VmRecord;
import io.drover.model.vm.VmSpecBuilder;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** How many VMs that it was given a host starts at a time, and which first. By default four are. */
class StartQueueTest {
    private final NodeWorld world = new NodeWorld();

    @BeforeEach
    void sixAreGivenAtOnceAndTheLastMattersMost() {
        world.started();
        for (int i = 1; i <= 6; i++) {
            VmRecord vm = world.added(NodeWorld.vm(i));
            Priority priority = i == 6 ? Priority.HIGH : Priority.MEDIUM;
            world.write(vm.withSpec(
                            VmSpecBuilder.builder(vm.spec()).priority(priority).build())
                    .assignedTo(SELF));
        }
    }

    /** All is done but for the calls that start guests. */
    private void begin() {
        world.give(new NodeEvent.Hinted(WatchedRecord.ASSIGNMENTS));
        doAllBut(decision -> false);
    }

    private void doAllBut(Predicate<NodeDecision> hangs) {
        Predicate<NodeDecision> isDone =
                hangs.or(NodeDecision.Call.class::isInstance).negate();
        while (world.asked.stream().anyMatch(isDone)) {
            NodeDecision next = world.asked.stream().filter(isDone).findFirst().orElseThrow();
            world.asked.remove(next);
            world.give(world.act(next));
        }
    }

    private List<VmId> starting() {
        return world.asked.stream()
                .filter(NodeDecision.Call.class::isInstance)
                .map(decision -> ((NodeDecision.Call) decision).vm())
                .toList();
    }

    @Test
    void fourStartAtATimeAndTheOthersAreNotClaimedBefore() {
        begin();
        assertThat(starting()).hasSize(4);
        assertThat(world.store.values())
                .filteredOn(seen -> seen.record().phase().equals(new Phase.Assigned(SELF)))
                .hasSize(2);

        world.give(world.act(world.next(GuestCall.Kind.START)));
        begin();
        assertThat(starting()).hasSize(4);

        world.settle();
        assertThat(world.guests)
                .hasSize(6)
                .allSatisfy((vm, state) -> assertThat(state).isEqualTo(GuestState.RUNNING));
    }

    @Test
    void theMostImportantIsAmongTheFirstAlthoughItIsReadLast() {
        begin();
        assertThat(starting()).hasSize(4).contains(NodeWorld.vm(6));
    }

    @Test
    void readThatHangsKeepsTheSlotsFreeForHalfASecondOnly() {
        world.give(new NodeEvent.Hinted(WatchedRecord.ASSIGNMENTS));
        Predicate<NodeDecision> hangs = decision ->
                decision instanceof NodeDecision.ReadRecord read && read.vm().equals(NodeWorld.vm(6));
        doAllBut(hangs);
        assertThat(starting()).isEmpty();

        world.now = world.now.plusMillis(500);
        world.give(new NodeEvent.Tick());
        doAllBut(hangs);
        assertThat(starting()).hasSize(4).doesNotContain(NodeWorld.vm(6));

        // Of those that wait, the most important is next.
        begin();
        world.give(world.act(world.next(GuestCall.Kind.START)));
        begin();
        assertThat(starting()).contains(NodeWorld.vm(6)).doesNotContain(NodeWorld.vm(5));
    }

    @Test
    void startsThatHangHoldTheirSlotsForAMinuteOnly() {
        begin();
        world.asked.clear();
        world.now = world.now.plus(Duration.ofSeconds(59));
        world.give(new NodeEvent.Tick());
        begin();
        assertThat(starting()).isEmpty();

        assertThat(world.core.wakeAt())
                .hasValueSatisfying(at -> assertThat(at).isBeforeOrEqualTo(world.now.plusSeconds(1)));
        world.now = world.now.plus(Duration.ofSeconds(1));
        world.give(new NodeEvent.Tick());
        begin();
        assertThat(starting()).hasSize(2);
    }

    @Test
    void guestThatExecutesAlreadyIsClaimedAtOnce() {
        begin();
        VmId arrived = NodeWorld.vm(5);
        world.guests.put(arrived, GuestState.RUNNING);
        world.pass(Duration.ZERO);
        world.give(new NodeEvent.Hinted(WatchedRecord.ASSIGNMENTS));
        begin();
        assertThat(world.phase(arrived)).isIn(new Phase.Placed(SELF, 1));
    }

    @Test
    void aStartThatFailsFreesItsSlot() {
        begin();
        NodeDecision.Call start = world.next(GuestCall.Kind.START);
        world.give(new NodeEvent.Failed(start.vm(), start.id(), FailureKind.OTHER, "no disk", ""));
        begin();
        assertThat(starting()).hasSize(4).doesNotContain(start.vm());
    }

    @Test
    void aWaitingVmThatIsGivenToAnotherHostTakesNoSlot() {
        begin();
        world.change(world.record(NodeWorld.vm(4)).assignedTo(NodeWorld.OTHER));
        begin();
        world.give(world.act(world.next(GuestCall.Kind.START)));
        begin();
        assertThat(starting()).contains(NodeWorld.vm(5));
    }

    @Test
    void failuresFromBeforeTheStartFreeNoSlot() {
        VmFailure earlier = new VmFailure(world.now.minusSeconds(600), NodeWorld.OTHER, "crashed");
        List.copyOf(world.store.values())
                .forEach(seen -> world.write(seen.record().withFailure(earlier)));

        begin();

        assertThat(starting()).hasSize(4);
    }
}
