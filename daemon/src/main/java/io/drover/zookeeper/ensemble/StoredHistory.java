package io.drover.zookeeper.ensemble;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.Adler32;
import org.apache.zookeeper.server.persistence.SnapStream;
import org.apache.zookeeper.server.util.ZxidUtils;

/** Finds how far a stopped server's snapshots and logs form a history without gaps. It changes no file. */
final class StoredHistory {
    private static final Pattern NAME = Pattern.compile("(log|snapshot)\\.([0-9a-f]{1,16})(?:\\.gz|\\.snappy)?");

    /** A snapshot ends with the checksum of all that precedes it, and with this. */
    private static final byte[] SNAPSHOT_END = {0, 0, 0, 1, '/'};

    private static final long FIRST_ZXID = ZxidUtils.makeZxid(1, 1);

    /** A file of which only the first bytes can be used, or none. */
    record Cut(Path file, long keptBytes) {}

    private final NavigableMap<Long, Path> logs = new TreeMap<>();
    private final NavigableMap<Long, Path> snapshots = new TreeMap<>();
    private final Deque<Cut> cuts = new ArrayDeque<>();
    private final Optional<Acknowledged> recorded;
    private Acknowledged expected;
    private Optional<Path> lastLog = Optional.empty();
    private boolean hasSnapshot;
    private boolean hasGap;
    private long lastZxid;

    /** Reads ZooKeeper's {@code version-2} folder, and compares it with what the server has recorded. */
    StoredHistory(Path folder, Optional<Acknowledged> acknowledged) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            for (Path file : files.toList()) {
                Matcher name = NAME.matcher(String.valueOf(file.getFileName()));
                if (name.matches()) {
                    (name.group(1).equals("log") ? logs : snapshots)
                            .put(Long.parseUnsignedLong(name.group(2), 16), file);
                } else if (file.toString().endsWith(".tmp")) {
                    cuts.push(new Cut(file, 0));
                }
            }
        }
        // Each start begins a new log. One that the record does not know may be from a downgrade.
        long newestLog = readableLogUpTo(logs, Long.MAX_VALUE);
        recorded = acknowledged.filter(known -> newestLog <= known.lastZxid());
        expected = recorded.orElse(new Acknowledged(0, 0, List.of(snapshots.isEmpty() ? 0 : snapshots.lastKey())));
        findSnapshot();
        for (Map.Entry<Long, Path> log :
                logs.tailMap(readableLogUpTo(logs, lastZxid)).entrySet()) {
            if (hasGap) {
                cuts.push(new Cut(log.getValue(), 0));
            } else {
                replay(log.getValue(), log.getKey());
            }
        }
    }

    /** Returns the first transaction of the newest log that starts at or before the given one; 0 if there is none. */
    private static long readableLogUpTo(NavigableMap<Long, Path> logs, long zxid) throws IOException {
        for (Map.Entry<Long, Path> log :
                logs.headMap(zxid, true).descendingMap().entrySet()) {
            try (LogReader reader = new LogReader(log.getValue(), log.getKey())) {
                if (reader.next().isPresent()) {
                    return log.getKey();
                }
            }
        }
        return 0;
    }

    private void findSnapshot() throws IOException {
        for (Map.Entry<Long, Path> snapshot : snapshots.descendingMap().entrySet()) {
            if (isIntact(snapshot.getValue())) {
                hasSnapshot = true;
                lastZxid = snapshot.getKey();
                return;
            }
            cuts.push(new Cut(snapshot.getValue(), 0));
        }
    }

    /** A read error is thrown, because it may be temporary. */
    static boolean isIntact(Path snapshot) throws IOException {
        byte[] bytes;
        try (InputStream in = SnapStream.getInputStream(snapshot.toFile())) {
            bytes = in.readAllBytes();
        }
        int checksumAt = bytes.length - SNAPSHOT_END.length - Long.BYTES;
        if (checksumAt <= 0) {
            return false;
        }
        Adler32 checksum = new Adler32();
        checksum.update(bytes, 0, checksumAt);
        ByteBuffer end = ByteBuffer.wrap(bytes).position(checksumAt);
        return end.getLong() == checksum.getValue() && end.equals(ByteBuffer.wrap(SNAPSHOT_END));
    }

    private void replay(Path log, long firstZxid) throws IOException {
        try (LogReader reader = new LogReader(log, firstZxid)) {
            long kept = 0;
            for (OptionalLong next = reader.next(); next.isPresent(); next = reader.next()) {
                long zxid = next.getAsLong();
                if (zxid > lastZxid) {
                    if (expected.hasAnyBetween(lastZxid, zxid) || (kept == 0 && !canFollow(zxid))) {
                        hasGap = true;
                        break;
                    }
                    lastZxid = zxid;
                    expected = expected.logged(zxid);
                }
                kept = reader.intactBytes();
                lastLog = Optional.of(log);
            }
            hasGap = hasGap || (recorded.isEmpty() && reader.mayHideTransactions());
            if (hasGap || !reader.hasEndedCleanly()) {
                cuts.push(new Cut(log, kept));
            }
        }
    }

    private boolean canFollow(long zxid) {
        if (!hasSnapshot && lastZxid == 0) {
            return zxid == FIRST_ZXID;
        }
        return zxid == lastZxid + 1 || ZxidUtils.getCounterFromZxid(zxid) == 1;
    }

    /** Returns what the server had acknowledged; empty if its record is missing or outdated. */
    Optional<Acknowledged> recorded() {
        return recorded;
    }

    /** Returns whether no acknowledged transaction is missing. */
    boolean isComplete() {
        return !hasGap && lastZxid >= expected.lastZxid();
    }

    /** Returns the transactions that remain after the cuts. */
    Acknowledged remaining() {
        return expected.truncatedAfter(lastZxid).logged(lastZxid);
    }

    long lastZxid() {
        return lastZxid;
    }

    Optional<Path> lastLog() {
        return lastLog;
    }

    /** Returns whether the logs reach back to the empty database, and only its snapshot is missing. */
    boolean lacksEmptySnapshot() {
        return !hasSnapshot && lastZxid > 0;
    }

    /** Returns what ZooKeeper must not read. The newest log is first, so that a gap stays visible until the last cut. */
    List<Cut> cuts() {
        return List.copyOf(cuts);
    }
}
