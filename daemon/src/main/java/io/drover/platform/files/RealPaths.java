package io.drover.platform.files;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Objects;

/** Follows the links in the path of a file that need not exist yet. Blocks on its storage. */
public final class RealPaths {
    private RealPaths() {}

    /**
     * Returns where an absolute path leads once its missing folders are made.
     *
     * @throws IOException if a part cannot be examined, or is a link that leads nowhere
     */
    public static Path of(Path path) throws IOException {
        Path real = Objects.requireNonNull(path.getRoot());
        for (Path part : path) {
            Path next = real.resolve(part).normalize();
            real = exists(next) ? next.toRealPath() : next;
        }
        return real;
    }

    /** Unlike {@link Files#exists}, this does not take an error for a missing file. */
    private static boolean exists(Path path) throws IOException {
        try {
            var _ = Files.readAttributes(path, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
            return true;
        } catch (NoSuchFileException e) {
            return false;
        }
    }
}
