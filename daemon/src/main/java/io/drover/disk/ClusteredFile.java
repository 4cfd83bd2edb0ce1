package io.drover.disk;

import io.drover.model.VmId;
import io.drover.model.vm.ProtectedGuests;
import io.drover.model.vm.ProtectedGuests.Entry;
import io.drover.platform.files.SharedFiles;
import io.drover.platform.files.SmallFiles;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The files that list a host's protected guests. The agent writes them; the watchdog process and the next agent process read them.
 * They must survive a process restart but not a reboot, after which no guest is running, so writes are not synced.
 *
 * <p>{@code clustered} has one name per line, and is all that releases up to 0.3.0 read and write. {@code identities}
 * adds a line for each name, with its identifier and disk after tabs.
 */
public final class ClusteredFile {
    private static final Logger LOG = LoggerFactory.getLogger(ClusteredFile.class);
    private static final String NAMES = "clustered";
    private static final String NAMES_FIRST = "guests of the cluster, 1";
    private static final String IDENTITIES = "identities";
    private static final String IDENTITIES_FIRST = "identities of the guests, 1";
    private static final String LAST = "end";

    /** Marks new contents. They take effect once complete, even before they are renamed into place. */
    private static final String NEXT = ".next";

    private final Path folder;
    private final Replacing replacing;

    /** Replaces one file with another. */
    interface Replacing {
        void replace(Path next, Path file) throws IOException;
    }

    /** Uses the files in the given folder, which must exist. */
    public ClusteredFile(Path folder) {
        this(folder, SharedFiles::replace);
    }

    ClusteredFile(Path folder, Replacing replacing) {
        this.folder = folder;
        this.replacing = replacing;
    }

    /** Returns the list, or empty if it is missing, incomplete or unreadable. */
    public Optional<ProtectedGuests> read() {
        try {
            Optional<List<String>> names = read(NAMES, NAMES_FIRST);
            if (names.isEmpty()) {
                return Optional.empty();
            }
            Map<VmId, Entry> entries = new HashMap<>();
            names.get().forEach(name -> entries.put(new VmId(name), Entry.BY_NAME));
            for (String line : read(IDENTITIES, IDENTITIES_FIRST).orElse(List.of())) {
                String[] fields = line.split("\t", 3);
                if (fields.length == 3) {
                    entries.replace(new VmId(fields[0]), new Entry(fields[1], fields[2]));
                }
            }
            return Optional.of(new ProtectedGuests(entries));
        } catch (IOException | IllegalArgumentException e) {
            LOG.warn("the list of protected guests cannot be read: {}", e.toString());
            return Optional.empty();
        }
    }

    private Optional<List<String>> read(String name, String first) throws IOException {
        Optional<List<String>> next = lines(folder.resolve(name + NEXT), first);
        return next.isPresent() ? next : lines(folder.resolve(name), first);
    }

    /** Returns the lines between the first and the last, or empty if the file is missing or not whole. */
    private static Optional<List<String>> lines(Path file, String first) throws IOException {
        List<String> lines;
        try {
            lines = SharedFiles.retrying(() -> SmallFiles.lines(file, StandardCharsets.UTF_8));
        } catch (NoSuchFileException | CharacterCodingException e) {
            return Optional.empty();
        }
        boolean isWhole = lines.size() >= 2
                && lines.get(0).equals(first)
                && lines.getLast().equals(LAST);
        return isWhole ? Optional.of(lines.subList(1, lines.size() - 1)) : Optional.empty();
    }

    /**
     * Replaces the list.
     *
     * @throws IOException if the write fails; the names stay as they were
     */
    public void write(ProtectedGuests guests) throws IOException {
        write(IDENTITIES, identities(guests));
        write(NAMES, names(guests));
    }

    /** Writes a list that has been deleted again, for the next watchdog process. Never replaces what an agent has written. */
    public void restore(ProtectedGuests guests) {
        restore(IDENTITIES, () -> identities(guests));
        restore(NAMES, () -> names(guests));
    }

    private void restore(String name, Supplier<List<String>> lines) {
        Path file = folder.resolve(name);
        try {
            if (Files.notExists(file)) {
                Files.write(file, lines.get(), StandardCharsets.UTF_8, StandardOpenOption.CREATE_NEW);
            }
        } catch (IOException e) {
            LOG.debug("{} cannot be restored: {}", file, e.toString());
        }
    }

    private static List<String> names(ProtectedGuests guests) {
        return framed(NAMES_FIRST, guests.entries().keySet().stream().map(VmId::value));
    }

    private static List<String> identities(ProtectedGuests guests) {
        return framed(
                IDENTITIES_FIRST,
                guests.entries().entrySet().stream()
                        .map(each -> String.join(
                                "\t",
                                each.getKey().value(),
                                each.getValue().identifier(),
                                each.getValue().disk())));
    }

    private static List<String> framed(String first, Stream<String> contents) {
        return Stream.of(Stream.of(first), contents, Stream.of(LAST))
                .flatMap(Function.identity())
                .toList();
    }

    private void write(String name, List<String> lines) throws IOException {
        Path next = Files.write(folder.resolve(name + NEXT), lines, StandardCharsets.UTF_8);
        try {
            replacing.replace(next, folder.resolve(name));
        } catch (IOException e) {
            LOG.debug("the list of protected guests is {} for now: {}", next, e.toString());
        }
    }
}
