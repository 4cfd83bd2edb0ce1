package io.drover.coordination;

import io.drover.model.NodeId;
import io.drover.model.vm.MigrationResult;
import io.drover.model.vm.VmRecord;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/**
 * Decides which records an agent may write in one transaction. The coordinator may write all of them. Any agent may write
 * the epoch, because that is how it becomes the coordinator. Not thread-safe.
 */
public final class WriteRights {
    /** The records before the transaction. */
    public interface Records {
        /** Returns empty if the record is missing or unreadable. */
        <T> Optional<T> read(RecordKey<T> key);
    }

    private final NodeId agent;
    private final Records records;
    private final boolean isCoordinator;

    /** The nodes of the VMs written so far. Their assignments change with those VMs. */
    private final Set<String> affected = new HashSet<>();

    public WriteRights(NodeId agent, Records records) {
        this.agent = agent;
        this.records = records;
        this.isCoordinator = records.read(RecordKey.EPOCH)
                .filter(epoch -> epoch.coordinator().equals(agent))
                .isPresent();
    }

    /** Returns whether the agent may create, change or delete a record. Takes the transaction's writes in order. */
    public boolean allow(RecordKey<?> key) {
        return isCoordinator || key.equals(RecordKey.EPOCH) || isOwn(key);
    }

    private boolean isOwn(RecordKey<?> key) {
        RecordKind<?> kind = key.kind();
        boolean hasItsName = key.name().equals(agent.value());
        if (kind.equals(RecordKind.VMS)) {
            Optional<VmRecord> own =
                    records.read(new RecordKey<>(RecordKind.VMS, key.name())).filter(this::isOwn);
            own.ifPresent(vm -> vm.phase().nodes().forEach(node -> affected.add(node.value())));
            return own.isPresent();
        } else if (kind.equals(RecordKind.ASSIGNMENTS)) {
            return hasItsName || affected.contains(key.name());
        }
        return hasItsName && (kind.equals(RecordKind.NODES) || kind.equals(RecordKind.LIVE));
    }

    /** A stopped VM belongs to its last owner. The source of a migration adds its figures after the target has taken over. */
    private boolean isOwn(VmRecord vm) {
        return vm.phase().nodes().contains(agent)
                || vm.phase().node().equals(Optional.of(agent))
                || vm.lastMigration().map(MigrationResult::source).equals(Optional.of(agent));
    }
}
