package io.drover.model.settings;

/**
 * The levels of stored formats. An agent does not run in a cluster whose level is above the newest that it knows. A new
 * field needs no level if the previous release may ignore it, because every release preserves unknown fields.
 */
public final class FeatureLevel {
    /** The level of settings that name none. */
    public static final int FIRST = 1;

    /** The only level at which this version works. It reads the records of all lower ones as they are. */
    public static final int NEWEST = 9;

    private FeatureLevel() {}
}
