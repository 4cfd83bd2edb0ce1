package io.drover.config;

import io.drover.platform.files.SmallFiles;
import io.drover.platform.files.TextFiles;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Reads an agent's YAML configuration, whose keys are documented in {@code deploy/agent.example.yaml}. All errors are
 * found in one pass and reported with their line, column and key path.
 */
public final class ConfigFile {
    /** Far larger than any real configuration. Rejects a wrong file (a disk image, a log). */
    private static final int MEBIBYTES_MAX = 1;

    /** Linux. */
    private static final Path KERNEL_NAME = Path.of("/proc/sys/kernel/hostname");

    private ConfigFile() {}

    /**
     * Reads the file. Relative paths resolve against the file's folder.
     *
     * @throws ConfigException with all errors, or the reason that the file is unreadable
     */
    public static AgentConfig read(Path file) {
        return read(file, ConfigFile::nameOfThisMachine);
    }

    /** Reads the file like {@link #read(Path)}, and passes on a warning for each value that has two meanings. */
    public static AgentConfig readWithWarnings(Path file, Consumer<String> warnings) {
        return read(file, ConfigFile::nameOfThisMachine, warnings);
    }

    /** Reads the file, looking up the machine's name only if an address needs it. */
    static AgentConfig read(Path file, Supplier<Optional<String>> hostName) {
        return read(file, hostName, warning -> {});
    }

    private static AgentConfig read(Path file, Supplier<Optional<String>> hostName, Consumer<String> warnings) {
        Path folder = Optional.ofNullable(file.toAbsolutePath().normalize().getParent())
                .orElseGet(file::toAbsolutePath);
        return read(file, "a configuration file", root -> new AgentReader(root, folder, hostName).read(), warnings);
    }

    /**
     * Reads any YAML file whose top level is a mapping.
     *
     * @param kind what the file should be, such as "a scenario"
     * @param warnings told of each valid value that has two meanings
     * @throws ConfigException with all errors that the reader has found, or the reason that the file is unreadable
     */
    public static <T> T read(Path file, String kind, Function<Section, T> reader, Consumer<String> warnings) {
        return parse(text(file, kind), file, reader, warnings);
    }

    /**
     * Reads a file of several things of one kind: YAML documents, a YAML list, or the rows of a table in CSV.
     *
     * @return at least one
     * @throws ConfigException like {@link #read(Path, String, Function, Consumer)}
     */
    public static <T> List<T> readEach(Path file, String kind, Function<Section, T> reader) {
        String text = text(file, kind);
        ConfigProblems problems = new ConfigProblems(file);
        boolean isTable = TableReader.isTable(file, text);
        List<YamlNode> items = (isTable ? TableReader.read(text, problems) : YamlReader.readAll(text, problems))
                .stream()
                        .flatMap(node ->
                                node instanceof YamlNode.Sequence list ? list.items().stream() : Stream.of(node))
                        .filter(node -> !(node instanceof YamlNode.Scalar nothing
                                && nothing.text().isEmpty()))
                        .toList();
        problems.throwIfAny();
        if (isTable && items.isEmpty()) {
            throw ConfigException.of(file, "has no row below the names of its columns", kind);
        }
        List<T> contents = (items.isEmpty() ? List.<YamlNode>of(YamlNode.Mapping.EMPTY) : items)
                .stream()
                        .map(item -> reader.apply(Section.root(item, problems)))
                        .toList();
        problems.throwIfAny();
        return contents;
    }

    /** Reads the text of a file like {@link #read(Path, String, Function, Consumer)}. */
    public static <T> T parse(String text, Path file, Function<Section, T> reader, Consumer<String> warnings) {
        ConfigProblems problems = new ConfigProblems(file);
        YamlNode root = YamlReader.read(text, problems);
        // A malformed file has no usable keys, and reporting them as missing would bury the real error.
        problems.throwIfAny();
        T content = reader.apply(Section.root(root, problems));
        problems.throwIfAny();
        problems.warnings().forEach(warnings);
        return content;
    }

    /**
     * Returns the text of a YAML file; see {@link TextFiles}.
     *
     * @param kind what the file should be, such as "a scenario"
     * @throws ConfigException if it is missing, unreadable or larger than 1 MiB
     */
    public static String text(Path file, String kind) {
        try {
            return TextFiles.read(file, MEBIBYTES_MAX);
        } catch (SmallFiles.TooLargeException e) {
            throw ConfigException.of(file, "is larger than " + MEBIBYTES_MAX + "MiB", kind);
        } catch (NoSuchFileException e) {
            throw ConfigException.of(file, "there is no such file", kind);
        } catch (TextFiles.EncodingException e) {
            throw ConfigException.of(file, String.valueOf(e.getMessage()), TextFiles.EncodingException.EXPECTED);
        } catch (IOException e) {
            throw ConfigException.of(file, "cannot be read: " + e, "a readable file");
        }
    }

    private static Optional<String> nameOfThisMachine() {
        try {
            return Optional.of(InetAddress.getLocalHost().getHostName());
        } catch (UnknownHostException e) {
            // The name does not resolve, as happens at boot before name lookup is available.
            return nameByKernel();
        }
    }

    /** Returns empty if the kernel gives no name. The caller reports that at the key that would replace it. */
    private static Optional<String> nameByKernel() {
        try {
            return Optional.of(Files.readString(KERNEL_NAME).strip()).filter(name -> !name.isEmpty());
        } catch (IOException e) {
            return Optional.empty();
        }
    }
}
