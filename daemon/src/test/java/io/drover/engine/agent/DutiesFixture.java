package io.drover.engine.agent;

import io.drover.model.NodeId;
import io.drover.model.OperationId;
import io.drover.model.UsualSettings;
import io.drover.model.VmId;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.Phase;
import io.drover.model.vm.VmRecord;
import io.drover.model.vm.VmSpec;
import java.time.Instant;
import java.util.Optional;

/** Builds the VM records and guests that tests pass to {@link Duties}. */
abstract class DutiesFixture {
    static final Instant NOW = Instant.parse("2030-01-01T00:00:00Z");
    static final NodeId SELF = new NodeId("hv1");
    private static final NodeId OTHER = new NodeId("hv2");
    private static final NodeId THIRD = new NodeId("hv3");
    static final long INCARNATION = 5;
    static final OperationId OPERATION = new OperationId("1-1");
    static final Duties DUTIES = new Duties(SELF, INCARNATION, false);
    static final VmRecord ADDED = VmRecord.added(VmSpec.of(new VmId("vm1"), 1L << 30), DesiredState.RUNNING);

    static Phase phase(String name) {
        return switch (name) {
            case "assigned" -> new Phase.Assigned(SELF);
            case "assigned elsewhere" -> new Phase.Assigned(OTHER);
            case "placed" -> new Phase.Placed(SELF, INCARNATION);
            case "placed before" -> new Phase.Placed(SELF, INCARNATION - 1);
            case "placed later" -> new Phase.Placed(SELF, INCARNATION + 1);
            case "placed elsewhere" -> new Phase.Placed(OTHER, 1);
            case "leaving" -> new Phase.Migrating(SELF, INCARNATION, OTHER, OPERATION, 1);
            case "leaving before" -> new Phase.Migrating(SELF, INCARNATION - 1, OTHER, OPERATION, 1);
            case "coming" -> new Phase.Migrating(OTHER, 1, SELF, OPERATION, 1);
            case "moving elsewhere" -> new Phase.Migrating(OTHER, 1, THIRD, OPERATION, 1);
            case "stopped" -> new Phase.Stopped(Optional.of(SELF));
            case "stopped elsewhere" -> new Phase.Stopped(Optional.of(OTHER));
            default -> throw new AssertionError(name);
        };
    }

    static VmRecord record(Phase phase) {
        return record(ADDED, phase);
    }

    static VmRecord record(VmRecord vm, Phase phase) {
        return new VmRecord(
                vm.spec(),
                vm.desired(),
                3,
                9,
                phase,
                vm.stopRequest(),
                vm.lastMigration(),
                vm.failures(),
                vm.failed(),
                vm.drainedFrom());
    }

    static LocalGuest guest(GuestState state) {
        return LocalGuest.UNKNOWN.withState(Optional.of(state));
    }

    static Optional<Duty> next(VmRecord record, LocalGuest guest) {
        return DUTIES.next(record, guest, UsualSettings.NEWEST, NOW);
    }
}
