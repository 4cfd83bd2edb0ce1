package io.drover.local;

import java.io.IOException;
import java.nio.file.Path;

/** Creates boot images for small guests. */
@FunctionalInterface
public interface GuestImages {
    /**
     * Writes a boot image into the guest's own folder and returns its path.
     *
     * @throws IOException if the image cannot be written
     */
    Path write(Path directory, String name) throws IOException;
}
