package io.drover.config;

import io.drover.config.YamlNode.Place;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Reads an agent's YAML configuration, whose keys are documented in {@code deploy/agent.example.yaml}. All errors are
 * found in one pass and reported with their line, column and key path.
 */
public final class ConfigFile {
    /** Far larger than any real configuration. Rejects a wrong file (a disk image, a log) without reading it. */
    static final long BYTES_MAX = 1 << 20;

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

    /** Reads the file, looking up the machine's name only if an address needs it. */
    static AgentConfig read(Path file, Supplier<Optional<String>> hostName) {
        ConfigProblems problems = new ConfigProblems(file);
        String text = text(file, problems);
        problems.throwIfAny();
        YamlNode root = YamlReader.read(text, problems);
        // A malformed file has no usable keys, and reporting them as missing would bury the real error.
        problems.throwIfAny();
        Path folder = Optional.ofNullable(file.toAbsolutePath().normalize().getParent())
                .orElseGet(file::toAbsolutePath);
        AgentConfig config = new AgentReader(Section.root(root, problems), folder, hostName).read();
        problems.throwIfAny();
        return config;
    }

    private static String text(Path file, ConfigProblems problems) {
        try {
            if (Files.size(file) > BYTES_MAX) {
                problems.add(Place.START, "", "is larger than " + SizeText.format(BYTES_MAX), "a configuration file");
                return "";
            }
            return Files.readString(file);
        } catch (NoSuchFileException e) {
            problems.add(Place.START, "", "there is no such file", "a configuration file");
        } catch (CharacterCodingException e) {
            problems.add(Place.START, "", "is not text in UTF-8", "a YAML file in UTF-8");
        } catch (IOException e) {
            problems.add(Place.START, "", "cannot be read: " + e, "a readable file");
        }
        return "";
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
