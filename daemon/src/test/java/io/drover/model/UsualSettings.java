package io.drover.model;

import io.drover.model.settings.ClusterSettings;
import io.drover.model.settings.FeatureLevel;

/** The settings with which tests begin. A test of an older functional level names it. */
public final class UsualSettings {
    /** The functional level of a new cluster, with the short lease of {@link ClusterSettings#UNSTORED}. */
    public static final ClusterSettings NEWEST = ClusterSettings.UNSTORED.withFeatureLevel(FeatureLevel.NEWEST);

    private UsualSettings() {}
}
