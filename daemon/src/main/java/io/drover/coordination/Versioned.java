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
     * Made by adapters only.
     *
     * @param key which record
     * @param value what it says
     * @param version the coordination service's version of it, which begins anew when the record does
     * @param created number of the transaction that made the record, which never repeats and only grows; 0: not known
     * @param stored the bytes as stored, so that a rewrite keeps the fields that this version of Drover does not know;
     *     not copied, never to be changed
     */
    public Versioned(RecordKey<T> key, T value, int version, long created, byte[] stored) {
        this.key = key;
        this.value = value;
        this.version = version;
        this.created = created;
        this.stored = stored;
    }

    /** One of which it is not known when it was made: it counts as the same as any other of its name. */
    public Versioned(RecordKey<T> key, T value, int version, byte[] stored) {
        this(key, value, version, 0, stored);
    }

    /** Which record. */
    public RecordKey<T> key() {
        return key;
    }

    /** What it says. */
    public T value() {
        return value;
    }

    /** The same reading with another instance of an equal value. */
    public Versioned<T> withValue(T equal) {
        return new Versioned<>(key, equal, version, created, stored);
    }

    /** Version to compare with; grows with each write. */
    public int version() {
        return version;
    }

    /** Number of the transaction that made the record; 0: not known. */
    public long created() {
        return created;
    }

    /**
     * Whether this is an earlier state of the record than another one. A record that was deleted and made anew is later
     * than all that it was before, although its versions begin anew.
     */
    public boolean isOlderThan(Versioned<T> other) {
        boolean isSameLife = created == 0 || other.created == 0 || created == other.created;
        return isSameLife ? version < other.version : created < other.created;
    }

    /** For adapters: the bytes as stored, not to be changed. */
    public byte[] stored() {
        return stored;
    }

    @Override
    public String toString() {
        return key + "@" + version + " " + value;
    }
}
