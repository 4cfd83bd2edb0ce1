package io.drover.engine.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.codec.PolicyCodec;
import io.drover.model.VmId;
import io.drover.model.node.LeaseState;
import io.drover.model.report.ClosedHandles;
import io.drover.model.report.ClosingOrder;
import io.drover.model.settings.FailoverPolicy;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.VmFailure;
import io.drover.model.vm.VmRecord;
import io.drover.model.vm.VmTraits;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HandleClosingTest {
    private static final VmId VM = NodeWorld.vm(1);

    private final List<NodeDecision.Call> closings = new ArrayList<>();
    private final List<Long> cancelled = new ArrayList<>();

    /** The file server answers only when a test says so. */
    private final NodeWorld world = new NodeWorld() {
        @Override
        NodeEvent act(NodeDecision decision) {
            if (decision instanceof NodeDecision.Call call && call.call().closesHandles()) {
                closings.add(call);
            } else if (decision instanceof NodeDecision.CallOff off) {
                cancelled.add(off.id());
            } else {
                return super.act(decision);
            }
            return new NodeEvent.Tick();
        }
    };

    private void begin(FailoverPolicy policy) {
        world.hasRegistrations = true;
        world.settings = world.settings.withFailover(policy);
        world.started();
        failOver(VM);
    }

    private void failOver(VmId vm) {
        VmRecord record = world.added(vm);
        world.change(record.withSpec(record.spec().withTraits(VmTraits.UNKNOWN.withHost("HV2")))
                .withFailure(VmFailure.failover(world.now, NodeWorld.OTHER, record.generation()))
                .assignedTo(NodeWorld.SELF));
        world.settle();
    }

    private void confirm() {
        world.give(new NodeEvent.ClosingAllowed(List.of(new ClosingOrder(VM, Set.of("HV9"), Set.of(), Set.of()))));
        world.settle();
    }

    private void confirmFor(int seconds) {
        for (int i = 0; i < seconds; i++) {
            world.pass(Duration.ofSeconds(1));
            confirm();
        }
    }

    private void answer(ClosedHandles result) {
        world.give(new NodeEvent.HandlesClosed(VM, closings.getLast().id(), result));
        world.settle();
    }

    @Test
    void handlesAreClosedAfterTheConfirmationAndBeforeTheStart() {
        begin(FailoverPolicy.DEFAULTS);
        assertThat(closings).isEmpty();

        confirm();
        assertThat(closings).extracting(call -> call.call().kind()).containsExactly(GuestCall.Kind.CLOSE_HANDLES);
        assertThat(world.guest(VM)).isEmpty();

        answer(new ClosedHandles(3, ""));
        assertThat(world.guest(VM)).contains(GuestState.RUNNING);

        confirmFor(20);
        assertThat(closings).hasSize(1);
    }

    @Test
    void aSilentServerDelaysOnlyTheFirstStart() {
        begin(FailoverPolicy.DEFAULTS);
        confirmFor(2);
        assertThat(world.guest(VM)).contains(GuestState.RUNNING);
        assertThat(cancelled).containsExactly(closings.get(0).id());

        failOver(NodeWorld.vm(2));
        assertThat(world.guest(NodeWorld.vm(2))).contains(GuestState.RUNNING);
    }

    @Test
    void aCallIsCancelledWhenTheFormerHostIsNoLongerConfirmedAsFenced() {
        world.locked.add(VM);
        begin(FailoverPolicy.DEFAULTS);
        confirmFor(5);
        assertThat(cancelled).isEmpty();

        world.pass(Duration.ofSeconds(3));
        assertThat(cancelled).containsExactly(closings.get(0).id());
    }

    @Test
    void aCallThatTimedOutIsRepeatedWithoutAPause() {
        world.locked.add(VM);
        begin(FailoverPolicy.DEFAULTS);
        confirmFor(11);
        answer(ClosedHandles.refused("no answer"));
        confirm();

        assertThat(closings).hasSize(2);
    }

    @Test
    void nothingIsClosedWithoutTheLease() {
        begin(FailoverPolicy.DEFAULTS);
        world.become(LeaseState.ENDING);
        confirm();

        assertThat(closings).isEmpty();
    }

    @Test
    void aRefusalIsShownAndRetriedAndASuccessEndsTheWaitAtOnce() {
        world.locked.add(VM);
        begin(FailoverPolicy.DEFAULTS);
        confirm();
        answer(ClosedHandles.refused("access is denied"));
        assertThat(world.core.facts().trouble(VM)).contains("access is denied").doesNotContain("minutes");

        confirmFor(9);
        assertThat(closings).hasSize(1);
        confirmFor(1);
        assertThat(closings).hasSize(2);

        world.locked.clear();
        answer(new ClosedHandles(1, ""));
        assertThat(world.guest(VM)).contains(GuestState.RUNNING);
    }

    @Test
    void anExistingClusterUsesOnlyWinRmUntilItOptsIn() {
        world.locked.add(VM);
        begin(PolicyCodec.fromProto(io.drover.proto.v1.FailoverPolicy.getDefaultInstance()));
        assertThat(world.core.facts().trouble(VM)).contains("failover.closeHandles");

        confirm();
        assertThat(closings)
                .extracting(call -> call.call().kind())
                .containsExactly(GuestCall.Kind.CLOSE_HANDLES_BY_WINRM);
    }

    @ParameterizedTest
    @CsvSource({"''", "another node of the file server does not answer"})
    void handlesThatReappearStayOpenUntilTheHostIsKnownToBeOff(String obstacle) {
        NodeEvent presumedDead = new NodeEvent.ClosingAllowed(List.of(ClosingOrder.ofUnreachable(VM, "HV9")));
        world.locked.add(VM);
        begin(FailoverPolicy.DEFAULTS);
        world.give(presumedDead);
        world.settle();
        answer(new ClosedHandles(3, "").plus(ClosedHandles.refused(obstacle)));

        world.pass(Duration.ofSeconds(30));
        world.give(presumedDead);
        world.settle();
        assertThat(closings).hasSize(1);

        confirm();
        assertThat(closings).hasSize(2);
    }

    @Test
    void anEmptyListOfHandlesForLockedFilesIsAFailureAndIsRetried() {
        world.locked.add(VM);
        begin(FailoverPolicy.DEFAULTS);
        confirm();
        answer(ClosedHandles.NONE);
        assertThat(world.core.facts().trouble(VM)).contains("lists no handle", "each of its nodes");

        confirmFor(10);
        world.locked.clear();
        answer(new ClosedHandles(1, ""));
        assertThat(world.guest(VM)).contains(GuestState.RUNNING);
    }
}
