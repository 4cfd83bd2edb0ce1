package io.drover.disk;

import io.drover.model.VmId;
import io.drover.platform.files.SharedFiles;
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
 * The file that lists a host's clustered guests, one name per line. The agent writes it; the guard and the next agent
 * process read it. It must survive a process restart but not a reboot, after which no guest is running, so writes are
 * not synced.
 */
public final class ClusteredFile {
    private static final Logger LOG = LoggerFactory.getLogger(ClusteredFile.class);
    private static final String FIRST = "guests of the cluster, 1";
    private static final String LAST = "end";

    private final Path file;

    /** The new list. It takes effect once complete, even before it is renamed into place. */
    private final Path next;

    private final Replacing replacing;

    /** Replaces one file with another. */
    interface Replacing {
        void replace(Path next, Path file) throws IOException;
    }

    /** Uses the file in the given folder, which must exist. */
    public ClusteredFile(Path folder) {
        this(folder, SharedFiles::replace);
    }

    ClusteredFile(Path folder, Replacing replacing) {
        this.file = folder.resolve("clustered");
        this.next = folder.resolve("clustered.next");
        this.replacing = replacing;
    }

    /** Returns the list, or empty if it is missing, incomplete or unreadable; all guests then count as listed. */
    public Optional<SortedSet<VmId>> read() {
        return read(next).or(() -> read(file));
    }

    private static Optional<SortedSet<VmId>> read(Path from) {
        List<String> lines;
        try {
            lines = SharedFiles.retrying(() -> Files.readAllLines(from, StandardCharsets.UTF_8));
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
     * @throws IOException if the write fails; the old list is then deleted if possible
     */
    public void write(SortedSet<VmId> names) throws IOException {
        List<String> lines = new ArrayList<>(List.of(FIRST));
        names.forEach(name -> lines.add(name.value()));
        lines.add(LAST);
        try {
            Files.write(next, lines, StandardCharsets.UTF_8);
        } catch (IOException e) {
            // A stale list could make the guard miss a guest. With no list, it pauses all guests.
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
