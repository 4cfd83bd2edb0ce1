package io.drover.engine.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.vm.Assignment;
import io.drover.model.vm.AssignmentRole;
import io.drover.model.vm.Assignments;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.GuestStatus;
import io.drover.model.vm.ProtectedGuests;
import io.drover.model.vm.VmRecord;
import io.drover.model.vm.VmSpec;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Reading the records of VMs: only what is news, and never an old answer for a new one. */
class RecordReadsTest {
    private static final Instant START = Instant.parse("2030-01-01T00:00:00Z");
    private static final NodeId SELF = new NodeId("hv1");
    private static final VmId VM = new VmId("vm1");
    private static final VmRecord ASSIGNED =
            VmRecord.added(VmSpec.of(VM, 1L << 30), DesiredState.RUNNING).assignedTo(SELF);
    private static final VmRecord PLACED = ASSIGNED.claimedBy(SELF, 1);

    private final CoreState core = new CoreState(SELF, 1, false, false, Optional.empty());
    private final ClusteredGuests clustered = new ClusteredGuests(core);
    private final RecordReads readings = new RecordReads(core, clustered);
    private final TrackedVm vm = core.tracked(VM);

    RecordReadsTest() {
        core.eventArrivedAt(START);
        clustered.start(ProtectedGuests.named(VM));
    }

    private static Optional<SeenVm> found(VmRecord record) {
        return Optional.of(new ReadRecord(record));
    }

    private static NodeDecision read(long id) {
        return new NodeDecision.ReadRecord(VM, id);
    }

    private static Assignments assigned(VmRecord record) {
        TreeMap<VmId, Assignment> all = new TreeMap<>();
        all.put(VM, new Assignment(VM, record.generation(), record.revision(), AssignmentRole.OWNER));
        return new Assignments(SELF, all);
    }

    @Test
    void aRecordIsReadWhenItsAssignmentIsNewerThanWhatIsKnown() {
        readings.follow(assigned(ASSIGNED));
        assertThat(core.take()).containsExactly(read(1));
        readings.answered(vm, 1, found(PLACED));

        readings.follow(assigned(ASSIGNED));
        readings.follow(assigned(PLACED));
        assertThat(core.take()).as("it is known already").isEmpty();

        readings.follow(assigned(PLACED.withDesired(DesiredState.OFF)));
        assertThat(core.take()).containsExactly(read(2));
        readings.answered(vm, 2, found(PLACED));

        readings.follow(Assignments.none(SELF));
        assertThat(core.take()).as("it is assigned no more").containsExactly(read(3));
        assertThat(vm.known.isAssigned()).isFalse();
    }

    @Test
    void anAnswerCountsOnlyIfNothingWasHeardSinceItWasAskedFor() {
        readings.read(vm);
        readings.read(vm);
        assertThat(core.take()).containsExactly(read(1));

        readings.answered(vm, 1, found(ASSIGNED));
        assertThat(vm.record()).isNull();
        assertThat(core.take()).containsExactly(read(2));
        readings.answered(vm, 1, found(ASSIGNED));
        assertThat(vm.record()).as("the same answer once more").isNull();

        readings.answered(vm, 2, found(PLACED));
        assertThat(vm.seenRecord().record()).isEqualTo(PLACED);
        readings.keep(vm, new ReadRecord(ASSIGNED), 9);
        assertThat(vm.seenRecord().record()).as("an older one").isEqualTo(PLACED);
    }

    @Test
    void whatIsNotAnsweredOrFailsIsReadAgain() {
        readings.read(vm);
        core.eventArrivedAt(START.plus(Timeouts.RESPONSE));
        readings.tick(vm);
        assertThat(core.take()).containsExactly(read(1), read(2));

        readings.failed(vm, 1);
        assertThat(vm.reading.awaits(2)).as("the failure was of an earlier one").isTrue();
        readings.failed(vm, 2);
        readings.tick(vm);
        assertThat(core.take()).as("after a pause").isEmpty();
        core.eventArrivedAt(vm.reading.dueAt());
        readings.tick(vm);
        assertThat(core.take()).containsExactly(read(3));
    }

    @Test
    void aGuestWithoutARecordIsUnmanagedAndAnUnassignedOneIsReread() {
        readings.read(vm);
        readings.answered(vm, 1, found(PLACED));
        readings.read(vm);
        readings.answered(vm, 2, Optional.empty());
        assertThat(vm.known.isAbsent()).isTrue();
        assertThat(vm.record()).isNull();
        core.take();

        readings.readUnmanaged();
        assertThat(core.take()).as("it is not here").isEmpty();
        vm.identity.see(List.of(new GuestStatus(VM, GuestState.RUNNING, 0, false, "")));
        readings.readUnmanaged();
        assertThat(core.take()).containsExactly(read(3));
        readings.answered(vm, 3, found(ASSIGNED));
        assertThat(vm.known.isAbsent()).isFalse();
        core.take();

        vm.known.assign(new Assignment(VM, 1, 1, AssignmentRole.OWNER));
        readings.readUnmanaged();
        assertThat(core.take()).as("it is assigned").isEmpty();
    }
}
