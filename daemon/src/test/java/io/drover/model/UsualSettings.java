package io.drover.model;

import io.drover.model.settings.ClusterSettings;

/** The settings with which tests begin. */
public final class UsualSettings {
    /** A short lease, so that few ticks reach its end. */
    public static final ClusterSettings NEWEST = ClusterSettings.UNSTORED.upToDate();

    private UsualSettings() {}
}
