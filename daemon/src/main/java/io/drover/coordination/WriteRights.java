package io.drover.coordination;

import io.drover.model.Assignment;
import io.drover.model.AssignmentRole;
import io.drover.model.Assignments;
import io.drover.model.NodeId;
import io.drover.model.VmRecord;
import java.util.Optional;

/**
 * Decides which records an agent may write. The coordinator may write all of them. Any agent may write the epoch, because
 * that is how it becomes the coordinator.
 */
public final class WriteRights {
    /** The records before the write. */
    public interface Records {
        /** Returns empty if the record is missing or unreadable. */
        <T> Optional<T> read(RecordKey<T> key);
    }

    private WriteRights() {}

    /** Returns whether an agent may create, change or delete a record. */
    public static boolean allow(NodeId agent, RecordKey<?> key, Records records) {
        return key.equals(RecordKey.EPOCH)
                || records.read(RecordKey.EPOCH)
                        .filter(epoch -> epoch.coordinator().equals(agent))
                        .isPresent()
                || isOwn(agent, key, records);
    }

    private static boolean isOwn(NodeId agent, RecordKey<?> key, Records records) {
        RecordKind<?> kind = key.kind();
        boolean hasItsName = key.name().equals(agent.value());
        if (kind.equals(RecordKind.VMS)) {
            return hasVm(agent, new RecordKey<>(RecordKind.VMS, key.name()), records);
        } else if (kind.equals(RecordKind.ASSIGNMENTS)) {
            return hasItsName || sharesMigration(agent, new RecordKey<>(RecordKind.ASSIGNMENTS, key.name()), records);
        }
        return hasItsName && (kind.equals(RecordKind.NODES) || kind.equals(RecordKind.LIVE));
    }

    /** A VM belongs to its owner, to both sides of its migration, and while it is stopped to its last owner. */
    private static boolean hasVm(NodeId agent, RecordKey<VmRecord> key, Records records) {
        return records.read(key)
                .map(VmRecord::phase)
                .filter(phase -> phase.nodes().contains(agent) || phase.node().equals(Optional.of(agent)))
                .isPresent();
    }

    /** The side that ends a migration updates the assignments of both. */
    private static boolean sharesMigration(NodeId agent, RecordKey<Assignments> other, Records records) {
        return records.read(other).stream()
                .flatMap(assignments -> assignments.byVm().values().stream())
                .filter(each -> each.role() == AssignmentRole.SOURCE || each.role() == AssignmentRole.TARGET)
                .map(Assignment::vm)
                .anyMatch(vm -> hasVm(agent, RecordKey.of(vm), records));
    }
}
