package io.drover.model;

/**
 * The levels of stored formats. A cluster stores nothing above its level, so every version that knows that level can
 * run in it. A new field needs no level if older versions may ignore it, because they preserve unknown fields.
 */
public final class FeatureLevel {
    /** The formats of the first release. */
    public static final int FIRST = 1;

    /** Large operations keep their steps in {@link StepPage}s. */
    public static final int STEP_PAGES = 2;

    /** The highest level that this version knows. */
    public static final int NEWEST = STEP_PAGES;

    private FeatureLevel() {}
}
