package io.drover.qemu.files;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** Opens files past the kernel's cache. */
final class DirectAccess {
    private static final OpenOption DIRECT = directOption();

    private DirectAccess() {}

    /** Java reports a file system that refuses this with an IOException or an UnsupportedOperationException. */
    static FileChannel openForReading(Path file) throws IOException {
        return FileChannel.open(file, StandardOpenOption.READ, DIRECT);
    }

    /** By name, because the compiler warns of any other mention, and that warning cannot be suppressed. */
    private static OpenOption directOption() {
        try {
            return (OpenOption) Class.forName("com.sun.nio.file.ExtendedOpenOption")
                    .getField("DIRECT")
                    .get(null);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("this Java lacks the module jdk.unsupported", e);
        }
    }
}
