package io.drover.coordination;

/**
 * A record as it was read, with what a compare-and-set needs. Immutable.
 *
 * @param <T> the model's type
 */
public final class Versioned<T> {
    private final RecordKey<T> key;
    private final T value;
    private final int version;
    private final long created;
    private final byte[] stored;

    /**
     * For adapters only.
     *
     * @param version the coordination service's version, which restarts when the record is recreated
     * @param created number of the transaction that created the record, strictly increasing; 0 if unknown
     * @param stored the stored bytes, kept so that a rewrite preserves fields unknown to this version of Drover; not
     *     copied and must never be modified
     */
    public Versioned(RecordKey<T> key, T value, int version, long created, byte[] stored) {
        this.key = key;
        this.value = value;
        this.version = version;
        this.created = created;
        this.stored = stored;
    }

    /** Leaves the creation unknown, so this counts as the same record as any other with its name. */
    public Versioned(RecordKey<T> key, T value, int version, byte[] stored) {
        this(key, value, version, 0, stored);
    }

    public RecordKey<T> key() {
        return key;
    }

    public T value() {
        return value;
    }

    /** Returns a copy that holds another instance of an equal value. */
    public Versioned<T> withValue(T equal) {
        return new Versioned<>(key, equal, version, created, stored);
    }

    /** The version for compare-and-set; increases with each write. */
    public int version() {
        return version;
    }

    /** Number of the transaction that created the record; 0 if unknown. */
    public long created() {
        return created;
    }

    /**
     * Whether this is an earlier state of the record than {@code other}. A deleted and recreated record is newer than
     * all its previous states, even though its versions restart.
     */
    public boolean isOlderThan(Versioned<T> other) {
        boolean isSameLife = created == 0 || other.created == 0 || created == other.created;
        return isSameLife ? version < other.version : created < other.created;
    }

    /** Returns the stored bytes, for adapters. Do not modify them. */
    public byte[] stored() {
        return stored;
    }

    @Override
    public String toString() {
        return key + "@" + version + " " + value;
    }
}
