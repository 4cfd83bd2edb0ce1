package io.drover.coordination;

import java.util.List;
import java.util.Optional;

/** The outcome of a {@link Transaction}. */
public sealed interface CommitOutcome {
    /**
     * The transaction is stored. This includes a write whose response was lost but whose write ID was found.
     *
     * @param written the resulting records in the order of the changes, without the deleted ones
     */
    record Committed(List<Versioned<?>> written) implements CommitOutcome {
        public Committed {
            written = List.copyOf(written);
        }

        /** Returns one record; empty if the transaction did not write it. */
        @SuppressWarnings("unchecked") // a key fixes the type of its record
        public <T> Optional<Versioned<T>> written(RecordKey<T> key) {
            return written.stream()
                    .filter(record -> record.key().equals(key))
                    .map(record -> (Versioned<T>) record)
                    .findFirst();
        }
    }

    /** A record changed after it was read. Nothing was written; read again and decide again. */
    record Conflict(String text) implements CommitOutcome {}

    /** The transaction exceeds the service's size limit. Nothing was written, and a retry cannot succeed. */
    record TooLarge(String text) implements CommitOutcome {}

    /** Another coordinator has taken over. Nothing was written; stop making decisions. */
    record StaleEpoch(long seen) implements CommitOutcome {}

    /** The transaction may or may not be stored. Assume neither until the records have been read again. */
    record Unknown(String text) implements CommitOutcome {}
}
