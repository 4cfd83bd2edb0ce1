package io.drover.fencing;

import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;

/** Checks whether a file is accessible to anyone but the user running this process. */
interface FilePrivacy {
    /** Returns what is wrong with the file's permissions and what is expected, or empty if they are fine. */
    Optional<String> problem(Path file) throws IOException;

    /** Returns the check for this platform. */
    static FilePrivacy ofThisSystem() {
        // On other platforms the file inherits its folder's ACL, which the installation sets.
        return FileSystems.getDefault().supportedFileAttributeViews().contains("posix")
                ? FilePrivacy::posixProblem
                : file -> Optional.empty();
    }

    /** Requires that only the owner has any access to the file. */
    private static Optional<String> posixProblem(Path file) throws IOException {
        PosixFileAttributes attributes = Files.readAttributes(file, PosixFileAttributes.class);
        if (!attributes.isRegularFile()) {
            return Optional.of("is not a file (expected: a file that only its owner can read)");
        }
        Set<PosixFilePermission> allowed = EnumSet.of(PosixFilePermission.OWNER_READ, PosixFilePermission.OWNER_WRITE);
        if (!allowed.containsAll(attributes.permissions())) {
            return Optional.of("its permissions are " + PosixFilePermissions.toString(attributes.permissions())
                    + " (expected: rw------- or r--------)");
        }
        return Optional.empty();
    }
}
