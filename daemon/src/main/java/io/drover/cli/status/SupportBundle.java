package io.drover.cli.status;

import com.google.protobuf.Message;
import io.drover.cli.command.AgentFile;
import io.drover.config.ConfigFile;
import io.drover.config.ConfigProblems;
import io.drover.config.YamlNode;
import io.drover.config.YamlReader;
import io.drover.platform.json.ProtoJson;
import io.drover.shell.CommandException;
import io.drover.shell.ExitCode;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Collects the files of a support bundle in memory. Used by one thread. */
public final class SupportBundle {
    private static final int LOG_BYTES_MAX = 4 << 20;

    private final BundleSecrets secrets = new BundleSecrets();
    private final Map<String, byte[]> files = new TreeMap<>();
    private final List<String> missing = new ArrayList<>();

    /** A part that may fail. */
    interface Part {
        void add() throws IOException;
    }

    /** Adds a part, or notes why it is missing. A bundle is needed most when little works. */
    void attempt(String what, Part part) {
        try {
            part.add();
        } catch (IOException | CommandException e) {
            missing.add(what + ": " + e.getMessage());
        }
    }

    List<String> missing() {
        return missing;
    }

    void add(String name, String text) {
        files.put(name, secrets.hiddenIn(text).getBytes(StandardCharsets.UTF_8));
    }

    public void addJson(String name, Message message) {
        add(name, ProtoJson.tree(BundleFields.shownOf(message)));
    }

    private void add(String name, JsonNode tree) {
        files.put(name, ProtoJson.pretty(secrets.hiddenIn(tree)).getBytes(StandardCharsets.UTF_8));
    }

    /** Call this first: the configuration tells which secrets the other parts may hold. */
    public void addAgent(AgentFile agent) {
        attempt(agent.file().toString(), () -> {
            // As a tree, it loses its comments too.
            JsonNode config = treeOf(YamlReader.read(
                    ConfigFile.text(agent.file(), "a configuration file"), new ConfigProblems(agent.file())));
            secrets.takeFrom(config, agent.file());
            add("agent.json", config);
        });
        addLogs(agent.content().dataDirectory());
        addLogs(agent.file().toAbsolutePath().resolveSibling("logs"));
    }

    /** Keeps each value as it is written. Read as a number, the password 0123 would not be found in a log. */
    private static JsonNode treeOf(YamlNode node) {
        if (node instanceof YamlNode.Mapping mapping) {
            ObjectNode section = JsonNodeFactory.instance.objectNode();
            mapping.entries().forEach((key, entry) -> section.set(key, treeOf(entry.value())));
            return section;
        } else if (node instanceof YamlNode.Sequence list) {
            return JsonNodeFactory.instance
                    .arrayNode()
                    .addAll(list.items().stream().map(SupportBundle::treeOf).toList());
        }
        return JsonNodeFactory.instance.stringNode(((YamlNode.Scalar) node).text());
    }

    private void addLogs(Path folder) {
        if (Files.isDirectory(folder)) {
            attempt(folder.toString(), () -> {
                try (Stream<Path> found = Files.find(
                        folder,
                        2,
                        (path, kind) -> kind.isRegularFile() && path.toString().endsWith(".log"))) {
                    found.forEach(log ->
                            addLog("logs/" + folder.relativize(log).toString().replace('\\', '/'), log));
                } catch (UncheckedIOException e) {
                    throw new IOException(e);
                }
            });
        }
    }

    void addLog(String name, Path log) {
        attempt(log.toString(), () -> {
            try (InputStream in = Files.newInputStream(log)) {
                in.skipNBytes(Math.max(0, Files.size(log) - LOG_BYTES_MAX));
                String text = new String(in.readNBytes(LOG_BYTES_MAX), StandardCharsets.ISO_8859_1);
                files.put(
                        files.containsKey(name) ? name + "." + files.size() : name,
                        secrets.hiddenIn(text).getBytes(StandardCharsets.ISO_8859_1));
            }
        });
    }

    /**
     * Writes the zip file.
     *
     * @throws CommandException if the file exists or cannot be written, or if there is nothing to put into it
     */
    public void write(Path file) {
        if (files.isEmpty()) {
            throw CommandException.of(
                    ExitCode.FAILED,
                    "no data could be collected for the support bundle",
                    String.join("; ", missing),
                    "run this on a host, with --config");
        }
        if (!missing.isEmpty()) {
            add("missing.txt", String.join("\n", missing) + "\n");
        }
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(file, StandardOpenOption.CREATE_NEW))) {
            for (Map.Entry<String, byte[]> each : files.entrySet()) {
                zip.putNextEntry(new ZipEntry(each.getKey()));
                zip.write(each.getValue());
            }
        } catch (IOException e) {
            String why = e instanceof FileAlreadyExistsException ? "the file already exists" : e.toString();
            throw CommandException.of(ExitCode.FAILED, "cannot write " + file, why, "specify another file");
        }
    }
}
