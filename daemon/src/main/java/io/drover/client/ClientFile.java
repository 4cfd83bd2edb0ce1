package io.drover.client;

import io.drover.config.Section;
import io.drover.config.ValueKind;
import io.drover.shell.InputFile;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The content of a client file, such as {@code .drover/client.yaml}.
 *
 * @param agents each as HOST:PORT
 * @param directory the folder of a local cluster
 * @param credentials a PEM file, relative to the client file
 */
public record ClientFile(List<String> agents, Optional<String> directory, Optional<String> credentials) {
    /**
     * Reads the file.
     *
     * @throws io.drover.shell.CommandException with all of its errors
     */
    public static ClientFile read(Path file) {
        return InputFile.read(file, "a client file", ClientFile::read);
    }

    private static ClientFile read(Section root) {
        ClientFile content = new ClientFile(
                root.oneOrMore("agents", ValueKind.TEXT),
                root.optional("directory", ValueKind.TEXT),
                root.optional("credentials", ValueKind.TEXT));
        // Taking that for "none" would connect without TLS.
        root.rejectIfEmpty("credentials", "the path of a PEM file");
        root.finish();
        return content;
    }
}
