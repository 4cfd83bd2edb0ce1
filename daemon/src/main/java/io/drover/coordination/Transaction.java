package io.drover.coordination;

import io.drover.model.OperationId;
import java.util.List;
import java.util.Optional;

/**
 * An atomic set of changes that touches at most one VM. The assignments of the nodes named by the VM's old or new phase
 * are updated automatically in the same transaction.
 *
 * @param epoch the coordinator's epoch, checked in the transaction; empty for an agent's write
 * @param operation the operation that the write belongs to
 */
public record Transaction(Optional<Long> epoch, Optional<OperationId> operation, List<Change> changes) {
    /**
     * Copies the changes.
     *
     * @throws IllegalArgumentException if more than one VM is touched
     */
    public Transaction {
        changes = List.copyOf(changes);
        if (changes.stream()
                        .filter(change -> change.key().kind().equals(RecordKind.VMS))
                        .count()
                > 1) {
            throw new IllegalArgumentException("a transaction touches one VM: " + changes);
        }
    }

    /** Creates an agent's write. */
    public static Transaction ofAgent(Change... changes) {
        return new Transaction(Optional.empty(), Optional.empty(), List.of(changes));
    }
}
