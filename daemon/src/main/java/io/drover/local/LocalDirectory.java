package io.drover.local;

import io.drover.client.AgentList;
import io.drover.client.ClientFile;
import io.drover.shell.Surroundings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The folder of a local cluster. Only a folder with the marker file is ever emptied. */
final class LocalDirectory {
    private static final String SIGN = "cluster.yaml";

    private static final String PID = ".pid";
    private static final String CHILDREN = ".children";

    private final Path path;
    private final Path pointer;
    private final Surroundings surroundings;

    private LocalDirectory(Path path, Path pointer, Surroundings surroundings) {
        this.surroundings = surroundings;
        this.path = path;
        this.pointer = pointer;
    }

    /** Returns the named folder, else that of the last cluster started, else the default. */
    static LocalDirectory find(Optional<Path> named, Surroundings surroundings) {
        Path pointer = surroundings.folder().resolve(AgentList.LOCAL_FILE);
        Path path = named.orElseGet(
                () -> pointed(pointer).orElse(surroundings.folder().resolve("local")));
        return new LocalDirectory(path.toAbsolutePath().normalize(), pointer, surroundings);
    }

    Path path() {
        return path;
    }

    /** Whether the folder holds a local cluster, running or not. */
    boolean holdsCluster() {
        return Files.isRegularFile(path.resolve(SIGN));
    }

    /** Whether the path holds anything other than a local cluster. */
    boolean holdsOther() throws IOException {
        if (!Files.exists(path) || holdsCluster()) {
            return false;
        }
        if (!Files.isDirectory(path)) {
            return true;
        }
        try (Stream<Path> entries = Files.list(path)) {
            return entries.findAny().isPresent();
        }
    }

    AgentList agents() {
        return AgentList.ofFile(path.resolve(SIGN), surroundings);
    }

    /** Returns the recorded agent processes, sorted by node name. */
    List<LocalProcess> processes() {
        return files(PID).stream()
                .map(LocalProcess::read)
                .flatMap(Optional::stream)
                .toList();
    }

    /** Returns the agents' child processes as recorded at cluster startup. */
    List<LocalProcess> children() {
        return files(CHILDREN).stream()
                .flatMap(file -> LocalProcess.readAll(file, "").stream())
                .toList();
    }

    /** Records the agents' current child processes, in case an agent dies before them. */
    void noteChildren() throws IOException {
        for (LocalProcess agent : processes()) {
            String lines = agent.alive().stream()
                    .flatMap(ProcessHandle::descendants)
                    .map(child -> LocalProcess.of(agent.node(), child).line())
                    .collect(Collectors.joining());
            Files.writeString(path.resolve(agent.node() + CHILDREN), lines);
        }
    }

    private List<Path> files(String suffix) {
        if (!Files.isDirectory(path)) {
            return List.of();
        }
        try (Stream<Path> entries = Files.list(path)) {
            return entries.filter(file -> file.getFileName().toString().endsWith(suffix))
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException("folder " + path + " cannot be listed", e);
        }
    }

    /** Writes the marker file that identifies the folder as a local cluster's. */
    void claim(LocalPlan plan) throws IOException {
        Files.createDirectories(path);
        Files.writeString(path.resolve(SIGN), plan.clientFile());
    }

    /** Points this user's commands at the cluster. */
    void point(LocalPlan plan) throws IOException {
        Files.createDirectories(pointer.getParent());
        Files.writeString(pointer, plan.clientFile());
    }

    /** Removes the pointer file if it points at this cluster. */
    void unpoint() throws IOException {
        if (pointed(pointer).filter(path::equals).isPresent()) {
            Files.delete(pointer);
        }
    }

    /** Deletes the folder if it holds a cluster. */
    void remove() throws IOException {
        if (!holdsCluster()) {
            return;
        }
        Files.walkFileTree(path, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                Files.delete(file);
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult postVisitDirectory(Path folder, @Nullable IOException failure) throws IOException {
                if (failure != null) {
                    throw failure;
                }
                Files.delete(folder);
                return FileVisitResult.CONTINUE;
            }
        });
    }

    private static Optional<Path> pointed(Path pointer) {
        if (!Files.exists(pointer)) {
            return Optional.empty();
        }
        return ClientFile.read(pointer).directory().map(Path::of);
    }

    /** Returns whether the cluster's hosts are emulated Hyper-V hosts. */
    boolean isEmulated() {
        return Files.exists(path().resolve(HypervHosts.NAME + ".json"));
    }
}
