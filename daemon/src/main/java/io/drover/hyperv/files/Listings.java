package io.drover.hyperv.files;

import java.io.IOException;
import java.nio.file.NoSuchFileException;

/** Tells a missing file from a missing share. */
public final class Listings {
    private Listings() {}

    /**
     * Returns whether a file or folder exists. Only a successful listing of one of its parent folders shows that it does not.
     *
     * @throws IOException if there is no such listing
     */
    public static boolean contain(ShareFiles files, String path) throws IOException {
        try {
            return files.has(path);
        } catch (NoSuchFileException e) {
            String folder = ShareFiles.folderOf(path);
            if (isRoot(folder) || contain(files, folder)) {
                throw e;
            }
            return false;
        }
    }

    /** Returns whether a path names no more than a drive or a share. */
    private static boolean isRoot(String folder) {
        return ShareFiles.folderOf(folder).lastIndexOf('\\') <= 1;
    }
}
