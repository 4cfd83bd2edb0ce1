package io.drover.zookeeper.ensemble;

import io.drover.platform.files.PrivateFiles;
import io.drover.platform.files.SharedFiles;
import io.drover.platform.files.SmallFiles;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.zookeeper.server.DataTree;
import org.apache.zookeeper.server.persistence.FileSnap;
import org.apache.zookeeper.server.quorum.QuorumPeer;
import org.apache.zookeeper.server.util.ZxidUtils;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reduces a stopped server's data to its intact part, and records a {@link DataLoss} if that is less than the server had
 * acknowledged. It can be interrupted at any point and run again. Blocks.
 */
final class DataRepair {
    private static final Logger LOG = LoggerFactory.getLogger(DataRepair.class);
    private static final Pattern UNRENAMED_SNAPSHOT = Pattern.compile("(snapshot\\.[0-9a-f]{1,16})\\.tmp");

    private final Path directory;
    private final Path data;
    private final Path damaged;
    private final DataLoss loss;

    DataRepair(Path directory, DataLoss loss) {
        this.directory = directory;
        this.data = directory.resolve("version-2");
        this.damaged = directory.resolve("damaged");
        this.loss = loss;
    }

    /** Repairs the data, and returns the open record of what the server has now. */
    AcknowledgedFile run() throws IOException {
        Files.createDirectories(data);
        finishSnapshotReplacement();
        StoredHistory history = new StoredHistory(data, AcknowledgedFile.read(directory));
        Optional<Acknowledged> recorded = history.recorded();
        boolean isEmpty = history.lastZxid() == 0;
        Optional<Long> storedCurrent = readEpoch(QuorumPeer.CURRENT_EPOCH_FILENAME, isEmpty);
        Optional<Long> storedAccepted = readEpoch(QuorumPeer.ACCEPTED_EPOCH_FILENAME, isEmpty);
        // A crash during a synchronization leaves transactions of a later epoch than the files name.
        long ofData = ZxidUtils.getEpochFromZxid(history.lastZxid());
        long current = highest(ofData, storedCurrent, recorded.map(Acknowledged::currentEpoch));
        long accepted = highest(current, storedAccepted, recorded.map(Acknowledged::acceptedEpoch));

        if (!history.isComplete()) {
            discardEarlierDamage();
            loss.begin(
                    recorded.map(known -> known.withEpochs(accepted, current)),
                    "it is intact only up to transaction 0x" + Long.toHexString(history.lastZxid()));
        } else if (recorded.isEmpty() && (storedCurrent.isEmpty() || storedAccepted.isEmpty())) {
            loss.begin(Optional.empty(), "an epoch file is unreadable");
        }
        for (StoredHistory.Cut cut : history.cuts()) {
            apply(cut);
        }
        if (history.lacksEmptySnapshot()) {
            new FileSnap(data.toFile())
                    .serialize(
                            new DataTree(), Map.of(), data.resolve("snapshot.0").toFile(), true);
        }
        if (history.lastLog().isPresent()) {
            // After a crash of the process alone, the end of the log may be only in the system's cache.
            try (FileChannel log = FileChannel.open(history.lastLog().get(), StandardOpenOption.WRITE)) {
                log.force(false);
            }
        }
        // Elections compare epochs first, so a server must not claim one whose transactions it has lost.
        long claimed = loss.isPending() ? ofData : current;
        if (!storedAccepted.equals(Optional.of(accepted))) {
            PrivateFiles.write(data.resolve(QuorumPeer.ACCEPTED_EPOCH_FILENAME), Long.toString(accepted));
        }
        // Always written, because that also flushes the folder and so the removal of files.
        PrivateFiles.write(data.resolve(QuorumPeer.CURRENT_EPOCH_FILENAME), Long.toString(claimed));
        return new AcknowledgedFile(directory, history.remaining().withEpochs(accepted, claimed), loss);
    }

    /** On Windows, ZooKeeper deletes a snapshot before it renames the replacement, and may have crashed in between. */
    private void finishSnapshotReplacement() throws IOException {
        try (Stream<Path> files = Files.list(data)) {
            for (Path file : files.toList()) {
                Matcher name = UNRENAMED_SNAPSHOT.matcher(String.valueOf(file.getFileName()));
                if (name.matches() && Files.notExists(data.resolve(name.group(1))) && StoredHistory.isIntact(file)) {
                    LOG.info("{} is complete, and is renamed", file);
                    // After a crash of the process alone, it may be only in the system's cache.
                    try (FileChannel snapshot = FileChannel.open(file, StandardOpenOption.WRITE)) {
                        snapshot.force(true);
                    }
                    SharedFiles.replace(file, data.resolve(name.group(1)));
                }
            }
        }
    }

    private static long highest(long least, Optional<Long> stored, Optional<Long> recorded) {
        return Math.max(least, Math.max(stored.orElse(0L), recorded.orElse(0L)));
    }

    private Optional<Long> readEpoch(String name, boolean mayBeMissing) throws IOException {
        Path file = data.resolve(name);
        if (Files.notExists(file)) {
            return mayBeMissing ? Optional.of(0L) : Optional.empty();
        }
        return Optional.of(SmallFiles.text(file, StandardCharsets.ISO_8859_1))
                .filter(text -> text.matches("\\d{1,10}\\R?"))
                .map(text -> Long.valueOf(text.strip()));
    }

    /** Keeps a failing disk from filling up with copies. */
    private void discardEarlierDamage() throws IOException {
        if (!loss.isPending() && Files.isDirectory(damaged)) {
            try (Stream<Path> files = Files.list(damaged)) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    Files.delete(file);
                }
            }
        }
    }

    private void apply(StoredHistory.Cut cut) throws IOException {
        Path copy = Files.createDirectories(damaged).resolve(data.relativize(cut.file()));
        if (cut.keptBytes() == 0) {
            LOG.warn("{} cannot be used, and is moved to {}", cut.file(), damaged);
            SharedFiles.replace(cut.file(), copy);
            return;
        }
        LOG.warn("{} is truncated to its {} intact bytes", cut.file(), cut.keptBytes());
        if (loss.isPending()) {
            Files.copy(cut.file(), copy, StandardCopyOption.REPLACE_EXISTING);
        }
        try (FileChannel log = FileChannel.open(cut.file(), StandardOpenOption.WRITE)) {
            log.truncate(cut.keptBytes()).force(true);
        }
    }
}
