package io.drover.engine.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.vm.Assignment;
import io.drover.model.vm.AssignmentRole;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.GuestStatus;
import io.drover.model.vm.VmRecord;
import io.drover.model.vm.VmSpec;
import io.drover.model.vm.VmSpecBuilder;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What an agent knows of one VM. */
class TrackedVmTest {
    private static final Instant NOW = Instant.parse("2030-01-01T00:00:00Z");
    private static final NodeId SELF = new NodeId("hv1");
    private static final NodeId OTHER = new NodeId("hv2");
    private static final VmId ID = new VmId("vm1");
    private static final VmSpec SPEC =
            VmSpecBuilder.builder(VmSpec.of(ID, 1L << 30)).hypervisorId("A").build();

    private final TrackedVm vm = new TrackedVm(ID);

    private static VmRecord ownedBy(NodeId node) {
        return VmRecord.added(SPEC, DesiredState.RUNNING).assignedTo(node).claimedBy(node, 1);
    }

    private static GuestStatus guest(String hypervisorId, GuestState state) {
        return new GuestStatus(ID, state, 0, false, "", hypervisorId, "", false);
    }

    @Test
    void itsNextOwnerIsKnownFromTheRecordThatFollowsTheLastOneHere() {
        VmRecord here = ownedBy(SELF);
        vm.keep(new ReadRecord(here), 1, SELF);
        assertThat(vm.known.isLastHere()).as("it is still here").isFalse();

        VmRecord next = here.stopped(SELF).assignedTo(OTHER);
        vm.keep(new ReadRecord(next), 1, SELF);
        assertThat(vm.known.isLastHere()).isTrue();

        vm.keep(new ReadRecord(next.claimedBy(OTHER, 1).stopped(OTHER).assignedTo(OTHER)), 1, SELF);
        assertThat(vm.known.isLastHere()).as("the one after the next").isFalse();
    }

    @Test
    void aRecordOfAnotherStayForgetsTheTroubleOfTheOneBefore() {
        VmRecord here = ownedBy(SELF);
        vm.keep(new ReadRecord(here), 1, SELF);
        vm.ownership().ranInto("no disk");
        vm.handOver.backOff(NOW);
        vm.keep(new ReadRecord(here.withDesired(DesiredState.OFF)), 1, SELF);
        assertThat(vm.ownership().trouble()).isEqualTo("no disk");
        assertThat(vm.handOver.nextTryAt()).isAfter(NOW);

        vm.keep(new ReadRecord(here.stopped(SELF).assignedTo(OTHER)), 1, SELF);

        assertThat(vm.ownership().trouble()).isEmpty();
        assertThat(vm.handOver.nextTryAt()).isBefore(NOW);
    }

    @Test
    void anotherGuestOfItsNameIsToldOnce() {
        vm.keep(new ReadRecord(ownedBy(SELF)), 1, SELF);
        GuestStatus own = guest("A", GuestState.RUNNING);
        GuestStatus namesake = guest("B", GuestState.RUNNING);

        assertThat(vm.identity.see(List.of(own))).isFalse();
        assertThat(vm.identity.see(List.of(namesake, own))).isTrue();
        assertThat(vm.guest()).isEqualTo(own);
        assertThat(vm.identity.isAmbiguous()).isFalse();
        assertThat(vm.identity.see(List.of(namesake, own))).isFalse();
        assertThat(vm.identity.see(List.of(own, own))).isFalse();
        assertThat(vm.identity.isAmbiguous()).isTrue();
    }

    @Test
    void aFinishedCallCountsBeforeTheNextPoll() {
        assertThat(vm.isOff()).isTrue();
        vm.identity.becomes(GuestState.RUNNING);
        assertThat(vm.guest()).as("nobody knows what it is").isNull();

        vm.keep(new ReadRecord(ownedBy(SELF)), 1, SELF);
        vm.identity.becomes(GuestState.PAUSED);
        assertThat(vm.guest()).as("only a start makes one").isNull();
        vm.identity.becomes(GuestState.RUNNING);
        assertThat(vm.is(GuestState.RUNNING)).isTrue();
        assertThat(vm.isOff()).isFalse();
        vm.identity.becomes(GuestState.OFF);
        assertThat(vm.isOff()).isTrue();
    }

    @Test
    void nothingIsLeftToKnowOnceNothingCanComeOfIt() {
        assertThat(vm.isOver(NOW)).isTrue();

        vm.startMayComeLate(NOW.plusSeconds(1));
        assertThat(vm.isOver(NOW)).as("a start may come late").isFalse();
        Instant later = NOW.plus(Duration.ofSeconds(1));
        assertThat(vm.isOver(later)).isTrue();
        vm.known.assign(new Assignment(ID, 1, 0, AssignmentRole.OWNER));
        assertThat(vm.isOver(later)).as("it is assigned").isFalse();
        vm.known.assign(null);
        vm.sessionBegan();
        assertThat(vm.isOver(later)).as("it moves").isFalse();
        vm.sessionEnded();
        vm.reading.begin(7, NOW);
        assertThat(vm.isOver(later)).as("its record is being read").isFalse();
        vm.reading.end();
        vm.reading.plan(later);
        assertThat(vm.isOver(later)).as("its record is to be read").isFalse();
        vm.reading.begin(8, later);
        vm.reading.end();
        vm.identity.see(List.of(guest("A", GuestState.OFF)));
        assertThat(vm.isOver(later)).as("the hypervisor has it").isFalse();
    }

    @Test
    void aVmWasLastHereIfItStoppedHereButNotIfItWasOnlyAssigned() {
        VmRecord assigned = ownedBy(OTHER).assignedTo(SELF);
        vm.keep(new ReadRecord(assigned), 1, SELF);
        vm.keep(new ReadRecord(assigned.assignedTo(OTHER)), 1, SELF);
        assertThat(vm.known.isLastHere()).isFalse();

        VmRecord stopped = assigned.claimedBy(SELF, 1).stopped(SELF);
        vm.keep(new ReadRecord(stopped), 1, SELF);
        vm.keep(new ReadRecord(stopped.assignedTo(OTHER)), 1, SELF);
        assertThat(vm.known.isLastHere()).isTrue();
    }
}
