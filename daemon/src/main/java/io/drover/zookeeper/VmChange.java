package io.drover.zookeeper;

import io.drover.coordination.Change;
import io.drover.coordination.RecordKey;
import io.drover.coordination.RecordKind;
import io.drover.coordination.Transaction;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.vm.VmRecord;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * A transaction's change to a VM.
 *
 * @param nodes the nodes whose assignments are affected
 * @param seen the record the change is based on; empty for a create
 * @param next the resulting record; empty for a delete
 */
record VmChange(RecordKey<?> key, Set<NodeId> nodes, Optional<VmRecord> seen, Optional<VmRecord> next) {
    static Optional<VmChange> in(Transaction transaction) {
        return transaction.changes().stream()
                .filter(change -> change.key().kind().equals(RecordKind.VMS) && !(change instanceof Change.Check<?>))
                .findFirst()
                .map(VmChange::of);
    }

    private static VmChange of(Change change) {
        Optional<VmRecord> before = Optional.empty();
        Optional<VmRecord> after = Optional.empty();
        switch (change) {
            case Change.Create<?> create -> after = Optional.of((VmRecord) create.value());
            case Change.Update<?> update -> {
                before = Optional.of((VmRecord) update.seen().value());
                after = Optional.of((VmRecord) update.next());
            }
            case Change.Delete<?> delete ->
                before = Optional.of((VmRecord) delete.seen().value());
            default -> throw new AssertionError("unhandled change: " + change);
        }
        Set<NodeId> nodes = new TreeSet<>();
        before.ifPresent(vm -> nodes.addAll(vm.phase().nodes()));
        after.ifPresent(vm -> nodes.addAll(vm.phase().nodes()));
        return new VmChange(change.key(), nodes, before, after);
    }

    VmId id() {
        return new VmId(key.name());
    }
}
