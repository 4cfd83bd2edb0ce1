package io.drover.engine.agent;

import static io.drover.engine.agent.NodeWorld.SELF;
import static io.drover.engine.agent.NodeWorld.vm;
import static org.assertj.core.api.Assertions.assertThat;

import io.drover.model.VmId;
import io.drover.model.settings.FailoverPolicy;
import io.drover.model.vm.DefinitionImport;
import io.drover.model.vm.DefinitionPath;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.Phase;
import io.drover.model.vm.Priority;
import io.drover.model.vm.VmFailure;
import io.drover.model.vm.VmRecord;
import io.drover.model.vm.VmSpecBuilder;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Nine VMs fail over to a Hyper-V host with four start slots. The next ones are prepared while the first start. */
class FailoverQueueTest {
    private static final String OLD_FOLDER = "\\\\fs\\vms\\old";
    private static final String NEW_FOLDER = OLD_FOLDER + "\\drover";

    private final NodeWorld world = new NodeWorld();

    @BeforeEach
    void assignNineVms() {
        world.hasRegistrations = true;
        world.started();
        for (int number = 1; number <= 9; number++) {
            VmRecord record = onShare(number);
            world.write(record.withFailure(VmFailure.failover(world.now, NodeWorld.OTHER, record.generation()))
                    .assignedTo(SELF));
        }
    }

    private VmRecord onShare(int number) {
        VmRecord record = world.added(vm(number));
        String guid = "00000000-0000-0000-0000-%012d".formatted(number);
        return record.withSpec(record.spec().knownAs(guid, OLD_FOLDER + "\\Virtual Machines\\" + guid + ".vmcx"));
    }

    private VmRecord stored(int number) {
        return world.store.get(vm(number)).record();
    }

    /** Carries out all decisions except the calls of some kinds, which stay pending. */
    private void runUpTo(GuestCall.Kind... kinds) {
        world.give(new NodeEvent.Hinted(WatchedRecord.ASSIGNMENTS));
        Predicate<NodeDecision> isDue = decision -> Stream.of(kinds).noneMatch(kind -> isCall(decision, kind));
        while (world.asked.stream().anyMatch(isDue)) {
            NodeDecision next = world.asked.stream().filter(isDue).findFirst().orElseThrow();
            world.asked.remove(next);
            world.give(
                    isCall(next, GuestCall.Kind.COPY_DEFINITION)
                            ? takenOver((NodeDecision.Call) next)
                            : world.act(next));
        }
    }

    private static NodeEvent takenOver(NodeDecision.Call call) {
        String copy = DefinitionPath.of(call.spec().definition())
                .orElseThrow()
                .next(call.generation(), "a1b2c3")
                .file();
        return new NodeEvent.DefinitionCopied(call.vm(), call.id(), new DefinitionImport.Result(copy, ""));
    }

    private static boolean isCall(NodeDecision decision, GuestCall.Kind kind) {
        return decision instanceof NodeDecision.Call call && call.call().kind() == kind;
    }

    private List<VmId> pending(GuestCall.Kind kind) {
        return world.asked.stream()
                .filter(decision -> isCall(decision, kind))
                .map(decision -> ((NodeDecision.Call) decision).vm())
                .toList();
    }

    private NodeDecision.Call take(GuestCall.Kind kind) {
        NodeDecision first = world.asked.stream()
                .filter(decision -> isCall(decision, kind))
                .findFirst()
                .orElseThrow();
        world.asked.remove(first);
        return (NodeDecision.Call) first;
    }

    private void finishOneStart() {
        world.give(world.act(world.next(GuestCall.Kind.START)));
    }

    @Test
    void vmsWithASlotArePreparedFirst() {
        runUpTo(GuestCall.Kind.COPY_DEFINITION);

        assertThat(pending(GuestCall.Kind.COPY_DEFINITION)).containsExactlyInAnyOrder(vm(1), vm(2), vm(3), vm(4));
    }

    @Test
    void oneVmForEachSlotIsPreparedButNotStarted() {
        runUpTo(GuestCall.Kind.START);

        assertThat(pending(GuestCall.Kind.START)).containsExactlyInAnyOrder(vm(1), vm(2), vm(3), vm(4));
        assertThat(List.of(5, 6, 7, 8))
                .allSatisfy(
                        number -> assertThat(stored(number).spec().definition()).startsWith(NEW_FOLDER));
        assertThat(world.phase(vm(9))).isEqualTo(new Phase.Assigned(SELF));
    }

    @Test
    void waitingVmsDoTheirFileWorkBeforeTheyHaveASlot() {
        runUpTo(GuestCall.Kind.START, GuestCall.Kind.PREPARE_IMPORT);

        assertThat(pending(GuestCall.Kind.PREPARE_IMPORT)).containsExactlyInAnyOrder(vm(5), vm(6), vm(7), vm(8));
        assertThat(take(GuestCall.Kind.PREPARE_IMPORT).spec().definition()).startsWith(NEW_FOLDER);
    }

    @Test
    void failedPreparationIsLeftToTheStart() {
        runUpTo(GuestCall.Kind.START, GuestCall.Kind.PREPARE_IMPORT);
        NodeDecision.Call call = take(GuestCall.Kind.PREPARE_IMPORT);

        world.give(new NodeEvent.Failed(call.vm(), call.id(), FailureKind.OTHER, "the share is slow", ""));
        finishOneStart();

        assertThat(pending(GuestCall.Kind.START)).hasSize(4).contains(call.vm());
    }

    @Test
    void startsOfABatchShareTheRegularPoll() {
        runUpTo(GuestCall.Kind.START);

        finishOneStart();

        assertThat(world.asked).noneMatch(NodeDecision.Poll.class::isInstance);
    }

    @Test
    void preparedVmStartsAsSoonAsASlotIsFree() {
        runUpTo(GuestCall.Kind.START);

        finishOneStart();

        assertThat(pending(GuestCall.Kind.START)).hasSize(4).contains(vm(5));
    }

    @Test
    void preparedVmsGetTheSlotsOfStartsThatHang() {
        runUpTo(GuestCall.Kind.START);
        world.asked.clear();

        world.now = world.now.plus(FailoverPolicy.START_TIMEOUT);
        world.give(new NodeEvent.Tick());
        runUpTo(GuestCall.Kind.START);

        assertThat(pending(GuestCall.Kind.START)).containsExactlyInAnyOrder(vm(5), vm(6), vm(7), vm(8));
    }

    @Test
    void moreImportantVmOvertakesThePreparedOnes() {
        runUpTo(GuestCall.Kind.START);
        VmRecord late = onShare(10);
        world.write(late.withSpec(VmSpecBuilder.builder(late.spec())
                        .priority(Priority.HIGH)
                        .build())
                .assignedTo(SELF));
        runUpTo(GuestCall.Kind.START);

        finishOneStart();
        runUpTo(GuestCall.Kind.START);

        assertThat(pending(GuestCall.Kind.START)).hasSize(4).contains(vm(10));
    }

    @Test
    void preparedVmCanBeStoppedWithoutASlot() {
        runUpTo(GuestCall.Kind.START);

        world.write(stored(5).withDesired(DesiredState.OFF));
        runUpTo(GuestCall.Kind.START);

        assertThat(world.phase(vm(5))).isInstanceOf(Phase.Stopped.class);
        assertThat(stored(9).spec().definition()).startsWith(NEW_FOLDER);
    }

    @Test
    void vmsWithDependenciesOrWithoutAFailoverAreNotClaimedEarly() {
        world.write(onShare(5).assignedTo(SELF));
        world.write(stored(6)
                .withSpec(VmSpecBuilder.builder(stored(6).spec())
                        .startAfter(List.of(vm(20)))
                        .build()));

        runUpTo(GuestCall.Kind.START);

        assertThat(List.of(world.phase(vm(5)), world.phase(vm(6)))).containsOnly(new Phase.Assigned(SELF));
    }
}
