package io.drover.runtime;

import java.util.Optional;

/** The version of this program. */
public final class Version {
    private Version() {}

    /** Returns the version the build wrote into the jar, or {@code development} outside a jar. */
    public static String text() {
        return Optional.ofNullable(Version.class.getPackage().getImplementationVersion())
                .orElse("development");
    }
}
