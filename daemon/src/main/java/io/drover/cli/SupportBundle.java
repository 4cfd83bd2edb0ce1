package io.drover.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import com.google.protobuf.Message;
import io.drover.api.json.ProtoJson;
import io.drover.cli.shell.CommandException;
import io.drover.cli.shell.ExitCode;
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
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** Collects the files of a support bundle in memory. Used by one thread. */
final class SupportBundle {
    private static final int LOG_BYTES_MAX = 4 << 20;

    /** Keys whose values people write secrets into, although files are meant for that. */
    private static final Set<String> PRIVATE = Set.of("url", "command", "options");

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
        files.put(name, text.getBytes(StandardCharsets.UTF_8));
    }

    void addJson(String name, Message message) {
        add(name, ProtoJson.pretty(ProtoJson.tree(message)));
    }

    void addAgent(AgentFile agent) {
        attempt(agent.file().toString(), () -> {
            // As a tree, it loses its comments too.
            JsonNode config = new YAMLMapper().readTree(agent.file().toFile());
            hideSecrets(config);
            add("agent.json", ProtoJson.pretty(config));
        });
        addLogs(agent.content().dataDirectory());
        addLogs(agent.file().toAbsolutePath().resolveSibling("logs"));
    }

    private static void hideSecrets(JsonNode tree) {
        if (tree instanceof ObjectNode section) {
            PRIVATE.stream().filter(section::has).forEach(key -> section.put(key, "(left out)"));
        }
        tree.forEach(SupportBundle::hideSecrets);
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
                files.put(files.containsKey(name) ? name + "." + files.size() : name, in.readNBytes(LOG_BYTES_MAX));
            }
        });
    }

    /**
     * Writes the zip file.
     *
     * @throws CommandException if the file exists or cannot be written, or if there is nothing to put into it
     */
    void write(Path file) {
        if (files.isEmpty()) {
            throw CommandException.of(
                    ExitCode.FAILED,
                    "there is nothing to put into a bundle",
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
            String why = e instanceof FileAlreadyExistsException ? "it exists already" : e.toString();
            throw CommandException.of(ExitCode.FAILED, "cannot write " + file, why, "name another file");
        }
    }
}
