package io.drover.hyperv.replica;

import io.drover.hyperv.guests.Inventory;
import io.drover.hypervisor.HypervisorException;
import io.drover.platform.files.SharedFiles;
import io.drover.platform.files.SmallFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Remembers the one test copy that Drover has asked for, across restarts. Thread-safe. */
final class TestCopyNote {
    private static final Logger LOG = LoggerFactory.getLogger(TestCopyNote.class);

    private final Optional<Path> file;
    private Optional<Entry> entry = Optional.empty();
    private boolean isLoaded;

    /**
     * A request for a test copy.
     *
     * @param replica the replica's GUID
     * @param copy the test copy's GUID; empty until it is known
     */
    record Entry(String replica, Instant requestedAt, Optional<String> copy) {
        Entry withCopy(String guid) {
            return new Entry(replica, requestedAt, Optional.of(guid.toUpperCase(Locale.ROOT)));
        }
    }

    /** Without a data folder, the note lasts as long as the process. */
    TestCopyNote(Optional<Path> dataFolder) {
        this.file = dataFolder.map(folder -> folder.resolve("replica-test"));
    }

    synchronized Optional<Entry> read() {
        if (!isLoaded) {
            entry = file.filter(Files::exists).flatMap(TestCopyNote::load);
            isLoaded = true;
        }
        return entry;
    }

    private static Optional<Entry> load(Path path) {
        try {
            List<String> lines = SmallFiles.lines(path, StandardCharsets.ISO_8859_1);
            return lines.size() < 2 || !Inventory.isGuid(lines.get(0))
                    ? Optional.empty()
                    : Optional.of(new Entry(
                            lines.get(0),
                            Instant.parse(lines.get(1)),
                            lines.stream().skip(2).filter(Inventory::isGuid).findFirst()));
        } catch (DateTimeParseException e) {
            LOG.warn("{} is damaged, so a test copy of a replica may remain: {}", path, e.getMessage());
            return Optional.empty();
        } catch (IOException e) {
            throw failure("read", path, e);
        }
    }

    /** Returns once the entry is on disk. */
    synchronized void write(Entry next) {
        store(next.replica() + "\n" + next.requestedAt() + "\n" + next.copy().orElse(""));
        entry = Optional.of(next);
    }

    synchronized void clear() {
        store("");
        entry = Optional.empty();
    }

    private void store(String text) {
        file.ifPresent(path -> {
            try {
                SharedFiles.keep(path, text.getBytes(StandardCharsets.ISO_8859_1));
            } catch (IOException e) {
                throw failure("write", path, e);
            }
        });
    }

    private static HypervisorException failure(String verb, Path path, IOException cause) {
        return new HypervisorException(
                HypervisorException.Kind.FAILED,
                "cannot " + verb + " " + path + ": " + cause.getMessage(),
                "check the free space and the permissions of the agent's data folder",
                cause);
    }
}
