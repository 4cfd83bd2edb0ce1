package io.drover.hyperv.files;

import io.drover.hyperv.files.ShareException.Kind;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.AtomicMoveNotSupportedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;

/**
 * Classifies Java's file errors on systems other than Windows. Java has types for a few values of errno, and passes on
 * only the C library's name for the others. A translated name gives {@code UNKNOWN}, from which nothing is concluded.
 */
final class PosixErrors {
    private PosixErrors() {}

    static IOException classify(SharePath path, IOException error) {
        if (error instanceof ShareException) {
            return error;
        }
        if (error instanceof NoSuchFileException || error instanceof NotDirectoryException) {
            return new NoSuchFileException(path.name());
        }
        if (error instanceof AccessDeniedException) {
            return path.failure(Kind.DENIED, "access is denied");
        }
        if (error instanceof FileAlreadyExistsException) {
            return path.failure(Kind.EXISTS, "it already exists");
        }
        if (error instanceof AtomicMoveNotSupportedException) {
            return path.failure(Kind.OTHER_VOLUME, "a rename cannot leave its volume");
        }
        String reason = error instanceof FileSystemException named ? named.getReason() : error.getMessage();
        return reason == null ? path.failure(Kind.UNKNOWN, error.toString()) : path.failure(kindOf(reason), reason);
    }

    private static Kind kindOf(String strerror) {
        return switch (strerror) {
            case "No space left on device", "Disk quota exceeded", "File too large" -> Kind.FULL;
            case "Permission denied", "Operation not permitted", "Read-only file system" -> Kind.DENIED;
            // SMB clients report a sharing violation in these ways.
            case "Device or resource busy", "Text file busy" -> Kind.LOCKED;
            case "Host is down",
                    "No route to host",
                    "Network is down",
                    "Network is unreachable",
                    "Connection refused",
                    "Connection reset by peer",
                    "Connection timed out",
                    "Software caused connection abort",
                    "Transport endpoint is not connected" -> Kind.UNREACHABLE;
            default -> Kind.UNKNOWN;
        };
    }
}
