package io.drover.cli.host;

import io.drover.model.inspection.Acceptances;
import io.drover.platform.files.TextFiles;
import io.drover.shell.CommandException;
import io.drover.shell.ExitCode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The options of {@code drover inspect} that accept findings. */
final class AcceptOptions {
    private static final int FILE_MEBIBYTES_MAX = 1;
    private static final String REMEDY = "copy KIND:NAME from the report of drover inspect";

    @Option(
            names = "--accept",
            paramLabel = "KIND:NAME",
            description =
                    "Keep a finding from deciding the verdict and the exit code. It stays listed, and the answers for"
                            + " each host stay the same. The report gives KIND:NAME for each finding. Repeatable.")
    private List<String> entries = List.of();

    @Option(
            names = "--accept-file",
            paramLabel = "FILE",
            description = "Accept the findings in this file: one KIND:NAME a line, which ' # REASON' may follow.")
    private Optional<Path> file = Optional.empty();

    /** Returns the entries of the file and of the options, or throws {@link CommandException}. */
    Acceptances read() {
        try {
            return file.map(AcceptOptions::read)
                    .orElse(Acceptances.NONE)
                    .and(entries.stream().map(Acceptances.Entry::parse).toList());
        } catch (IllegalArgumentException e) {
            throw CommandException.of(ExitCode.USAGE, "--accept is invalid", String.valueOf(e.getMessage()), REMEDY);
        }
    }

    private static Acceptances read(Path file) {
        try {
            return Acceptances.parse(TextFiles.read(file, FILE_MEBIBYTES_MAX));
        } catch (IllegalArgumentException e) {
            throw CommandException.of(
                    ExitCode.USAGE, "the file " + file + " is invalid", String.valueOf(e.getMessage()), REMEDY);
        } catch (TextFiles.EncodingException e) {
            throw CommandException.of(
                    ExitCode.USAGE,
                    "the file " + file + " " + e.getMessage(),
                    "",
                    "use " + TextFiles.EncodingException.EXPECTED);
        } catch (IOException e) {
            throw InspectCommand.failure(ExitCode.USAGE, "the file " + file + " cannot be read", e);
        }
    }
}
