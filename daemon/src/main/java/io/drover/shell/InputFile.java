package io.drover.shell;

import io.drover.config.ConfigException;
import io.drover.config.ConfigFile;
import io.drover.config.Section;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;

/** Reads a file that a person has written for a command. */
public final class InputFile {
    private InputFile() {}

    /**
     * Returns what the reader makes of the file.
     *
     * @param kind what the file should be, such as "a client file"
     * @throws CommandException with all of its errors
     */
    public static <T> T read(Path file, String kind, Function<Section, T> reader) {
        return checked(() -> ConfigFile.read(file, kind, reader, warning -> {}));
    }

    /** Like {@link #read}, for a file with one or more things; see {@link ConfigFile#readEach}. */
    public static <T> List<T> readEach(Path file, String kind, Function<Section, T> reader) {
        return checked(() -> ConfigFile.readEach(file, kind, reader));
    }

    private static <T> T checked(Supplier<T> read) {
        try {
            return read.get();
        } catch (ConfigException e) {
            throw CommandException.of(
                    ExitCode.USAGE, String.valueOf(e.getMessage()), "", "correct the file; nothing was changed");
        }
    }
}
