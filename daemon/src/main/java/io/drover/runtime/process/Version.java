package io.drover.runtime.process;

import java.io.IOException;
import java.net.JarURLConnection;
import java.net.URL;
import java.util.Objects;
import java.util.Optional;
import java.util.jar.JarEntry;

/** The version of this program. */
public final class Version {
    private Version() {}

    /** Returns the version the build wrote into the jar, or {@code development} outside a jar. */
    public static String text() {
        return Optional.ofNullable(Version.class.getPackage().getImplementationVersion())
                .orElse("development");
    }

    /** Returns the version with a checksum of the jar's contents, which tells apart two builds of one version. */
    public static String build() throws IOException {
        URL self = Objects.requireNonNull(Version.class.getResource("Version.class"));
        if (!(self.openConnection() instanceof JarURLConnection jar)) {
            return text();
        }
        return text() + "+"
                + Long.toHexString(
                        jar.getJarFile().stream().mapToLong(JarEntry::getCrc).sum());
    }
}
