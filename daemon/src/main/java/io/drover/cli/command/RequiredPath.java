package io.drover.cli.command;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** Unwraps a path option that the parser has already required. */
public final class RequiredPath {
    private RequiredPath() {}

    public static Path of(@Nullable Path path) {
        if (path == null) {
            throw new IllegalStateException("command used before it was parsed");
        }
        return path.toAbsolutePath().normalize();
    }
}
