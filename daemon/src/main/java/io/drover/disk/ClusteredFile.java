package io.drover.disk;

import io.drover.files.SharedFiles;
import io.drover.model.VmId;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The file with the names of the guests of a host that are the cluster's, one in a line. The agent writes it, the guard
 * and the agent's next process read it. It has to outlive processes and not the host, none of whose guests executes after
 * it has been started anew: so nothing waits for the disk.
 */
public final class ClusteredFile {
    private static final Logger LOG = LoggerFactory.getLogger(ClusteredFile.class);
    private static final String FIRST = "guests of the cluster, 1";
    private static final String LAST = "end";

    private final Path file;

    /** The next list. Once it is whole it counts, whether it has taken its place yet or not. */
    private final Path next;

    private final Replacing replacing;

    /** Puts a file in the place of another. */
    interface Replacing {
        void replace(Path next, Path file) throws IOException;
    }

    /** The file in a folder that exists. */
    public ClusteredFile(Path folder) {
        this(folder, SharedFiles::replace);
    }

    ClusteredFile(Path folder, Replacing replacing) {
        this.file = folder.resolve("clustered");
        this.next = folder.resolve("clustered.next");
        this.replacing = replacing;
    }

    /** The list; empty if there is none, none that is whole, or none that can be read: then all guests count as listed. */
    public Optional<SortedSet<VmId>> read() {
        return read(next).or(() -> read(file));
    }

    private static Optional<SortedSet<VmId>> read(Path from) {
        List<String> lines;
        try {
            lines = SharedFiles.patiently(() -> Files.readAllLines(from, StandardCharsets.UTF_8));
        } catch (NoSuchFileException | CharacterCodingException e) {
            return Optional.empty();
        } catch (IOException e) {
            LOG.warn("the list of clustered guests cannot be read, so all guests count as clustered: {}", e.toString());
            return Optional.empty();
        }
        boolean isWhole = lines.size() >= 2
                && lines.get(0).equals(FIRST)
                && lines.get(lines.size() - 1).equals(LAST);
        if (!isWhole) {
            return Optional.empty();
        }
        try {
            TreeSet<VmId> names = new TreeSet<>();
            lines.subList(1, lines.size() - 1).forEach(name -> names.add(new VmId(name)));
            return Optional.of(Collections.unmodifiableSortedSet(names));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /**
     * Replaces the list.
     *
     * @throws IOException if it cannot be written; then there is no list any more, unless it cannot be deleted either
     */
    public void write(SortedSet<VmId> names) throws IOException {
        List<String> lines = new ArrayList<>(List.of(FIRST));
        names.forEach(name -> lines.add(name.value()));
        lines.add(LAST);
        try {
            Files.write(next, lines, StandardCharsets.UTF_8);
        } catch (IOException e) {
            // An old list would have the guard overlook a guest; without one it holds all of them.
            Files.deleteIfExists(next);
            Files.deleteIfExists(file);
            throw e;
        }
        try {
            replacing.replace(next, file);
        } catch (IOException e) {
            LOG.debug("the list of the cluster's guests is {} for now: {}", next, e.toString());
        }
    }
}
