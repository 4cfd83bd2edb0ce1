package io.drover.coordination;

/** One part of a {@link Transaction}. */
public sealed interface Change {
    /** The affected record. */
    RecordKey<?> key();

    /** Creates a record, which must not exist yet. */
    record Create<T>(RecordKey<T> key, T value) implements Change {}

    /** Updates a record, which must be unchanged since it was read. */
    record Update<T>(Versioned<T> seen, T next) implements Change {
        @Override
        public RecordKey<T> key() {
            return seen.key();
        }
    }

    /** Only checks that a record is unchanged since it was read. */
    record Check<T>(Versioned<T> seen) implements Change {
        @Override
        public RecordKey<T> key() {
            return seen.key();
        }
    }

    /** Deletes a record, which must be unchanged since it was read. */
    record Delete<T>(Versioned<T> seen) implements Change {
        @Override
        public RecordKey<T> key() {
            return seen.key();
        }
    }
}
