package io.drover.engine.agent;

import static io.drover.engine.agent.NodeWorld.OTHER;
import static io.drover.engine.agent.NodeWorld.SELF;
import static org.assertj.core.api.Assertions.assertThat;

import io.drover.model.VmId;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.GuestStatus;
import io.drover.model.vm.OtherCopy;
import io.drover.model.vm.Phase;
import io.drover.model.vm.ProtectionLevel;
import io.drover.model.vm.ReplicationRole;
import io.drover.model.vm.VmRecord;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** What a host does while another copy conflicts, and after an operator has chosen. */
class CopyCheckTest {
    private static final VmId VM = NodeWorld.vm(1);
    private static final Duration A_WHILE = Duration.ofSeconds(15);

    private final NodeWorld world = new NodeWorld();
    private final VmRecord original = VmRecord.added(
                    world.added(VM).spec().knownAs("A", "a.vmcx"), DesiredState.RUNNING)
            .assignedTo(SELF)
            .claimedBy(SELF, 1);

    private void startInConflict(GuestState state) {
        world.hasRegistrations = true;
        world.settings = world.settings.upToDate();
        world.hypervisorId = "A";
        world.definition = "a.vmcx";
        world.guests.put(VM, state);
        world.change(original.withOtherCopies(List.of(new OtherCopy(OTHER, OtherCopy.State.CONFLICTING, world.now))));
        world.started();
        world.pass(A_WHILE);
    }

    @ParameterizedTest
    @EnumSource(names = {"OFF", "SAVED"})
    void theOriginalNeedsTheRecordAndTheCoordinatorToStart(GuestState state) {
        startInConflict(state);
        world.give(new NodeEvent.Cleared(List.of(VM)));
        world.pass(A_WHILE);
        world.change(world.record(VM).withOtherCopies(List.of()));
        world.pass(A_WHILE);
        assertThat(world.guest(VM)).contains(state);

        world.give(new NodeEvent.Cleared(List.of(VM)));
        world.pass(A_WHILE);
        assertThat(world.guest(VM)).contains(GuestState.RUNNING);
    }

    @ParameterizedTest
    @EnumSource(names = {"OFF", "SAVED", "RUNNING"})
    void aRejectedOriginalIsLeftAsItIs(GuestState state) {
        startInConflict(state);

        world.change(world.record(VM)
                .withSpec(original.spec().withDefinition("b.vmcx").withUnleased(true))
                .withOtherCopies(List.of(new OtherCopy(SELF, OtherCopy.State.REJECTED, world.now)))
                .assignedTo(OTHER)
                .claimedBy(OTHER, 1));
        world.pass(A_WHILE);

        assertThat(world.guest(VM)).contains(state);
        assertThat(world.handOvers).isZero();
        assertThat(world.clustered.contains(VM)).isFalse();
        assertThat(world.core.facts().abilities().copyReports()).containsOnlyKeys(VM);
    }

    @Test
    void aPromotedReplicaBecomesTheVmOnlyWhenItIsKept() {
        world.hasRegistrations = true;
        world.settings = world.settings.upToDate();
        world.namesakes.add(new GuestStatus(VM, GuestState.RUNNING, 1, false, "", "A", "b.vmcx", false)
                .withReplicationRole(ReplicationRole.PROMOTED));
        world.change(original.assignedTo(OTHER).claimedBy(OTHER, 1));
        world.started();
        world.pass(A_WHILE);
        assertThat(world.core.facts().abilities().copyReports()).containsOnlyKeys(VM);

        world.change(world.record(VM)
                .withSpec(original.spec()
                        .withDefinition("b.vmcx")
                        .withProtectionLevel(ProtectionLevel.MOVED)
                        .withUnleased(true))
                .assignedTo(SELF)
                .claimedBy(SELF, 1));
        world.pass(A_WHILE);

        assertThat(world.phase(VM)).isEqualTo(new Phase.Placed(SELF, 1));
        assertThat(world.core.facts().guests()).extracting(GuestStatus::vm).containsExactly(VM);
        assertThat(world.core.facts().abilities().copies()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"SAVED, MAY_RUN, SAVED", "SAVED, STOPPED, RUNNING", "OFF, STOPPED, OFF", "OFF, OVERTAKEN, RUNNING"})
    void whatMayRunDuringAConflictDependsOnWhichRanLast(GuestState before, OtherCopy.Activity copy, GuestState after) {
        startInConflict(before);
        VmRecord record = world.record(VM);
        world.change(record.withOtherCopies(
                List.of(record.copyOn(OTHER).orElseThrow().with(copy, world.now))));
        world.pass(A_WHILE);
        assertThat(world.guest(VM)).contains(before);

        world.give(new NodeEvent.Cleared(List.of(VM)));
        world.pass(A_WHILE);

        assertThat(world.guest(VM)).contains(after);
    }

    @Test
    void aCopyThatAppearsRunningOnTheNewOwnerDoesNotBecomeTheVm() {
        world.hasRegistrations = true;
        world.settings = world.settings.upToDate();
        world.change(original.stopped(OTHER));
        world.started();
        world.pass(A_WHILE);
        world.namesakes.add(new GuestStatus(VM, GuestState.RUNNING, 1, false, "", "A", "b.vmcx", false));
        world.pass(A_WHILE);

        world.change(world.record(VM).assignedTo(SELF));
        world.pass(A_WHILE);

        assertThat(world.record(VM).spec().definition()).isEqualTo("a.vmcx");
        assertThat(world.core.facts().abilities().copyReports()).containsOnlyKeys(VM);
    }
}
