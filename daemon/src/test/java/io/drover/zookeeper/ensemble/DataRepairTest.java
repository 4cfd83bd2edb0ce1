package io.drover.zookeeper.ensemble;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.server.DataTree;
import org.apache.zookeeper.server.Request;
import org.apache.zookeeper.server.persistence.FileTxnSnapLog;
import org.apache.zookeeper.txn.CreateTxn;
import org.apache.zookeeper.txn.TxnHeader;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.ThrowingConsumer;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Damages files that ZooKeeper has written, and lets ZooKeeper load what the repair leaves. */
class DataRepairTest {
    private static final long LAST = 0x200000003L;
    private static final String OLD_LOG = "log.100000001";
    private static final String LAST_LOG = "log.200000001";
    private static final int HEADER_BYTES = 16;

    @TempDir
    private Path directory;

    private Path data;
    private int recordBytes;

    /** Writes three transactions in each of two epochs. */
    @BeforeEach
    void writeHistory() throws Throwable {
        data = directory.resolve("version-2");
        for (long epoch = 1; epoch <= 2; epoch++) {
            writeEpoch(epoch);
        }
        recordBytes = (Files.readAllBytes(data.resolve(LAST_LOG)).length - HEADER_BYTES) / 3;
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void tornNewLogIsDropped(boolean hasRecord) throws IOException {
        byte[] log = Files.readAllBytes(data.resolve(LAST_LOG));
        for (byte[] torn : List.of(
                new byte[0], new byte[4096], Arrays.copyOf(log, 8), Arrays.copyOf(log, 16), Arrays.copyOf(log, 50))) {
            Files.write(data.resolve("log.200000004"), torn);
            keepRecord(hasRecord);
            assertNothingLost();
            assertThat(data.resolve("log.200000004")).doesNotExist();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void unfinishedLastRecordIsCutOff(boolean hasRecord) throws IOException {
        byte[] log = Files.readAllBytes(data.resolve(LAST_LOG));
        for (int written : List.of(6, 12, 30, recordBytes - 1)) {
            Files.write(
                    data.resolve(LAST_LOG),
                    Arrays.copyOf(Arrays.copyOfRange(log, HEADER_BYTES, HEADER_BYTES + written), 4096),
                    StandardOpenOption.APPEND);
            keepRecord(hasRecord);
            assertNothingLost();
            assertThat(data.resolve(LAST_LOG)).hasBinaryContent(log);
        }
    }

    @ParameterizedTest
    @CsvSource({"0,true", "0,false", "9,true", "9,false", "40,true", "40,false"})
    void damageInTheMiddleIsALoss(int offset, boolean hasRecord) throws IOException {
        change(LAST_LOG, bytes -> bytes[HEADER_BYTES + recordBytes + offset] ^= 1);
        keepRecord(hasRecord);

        assertThat(assertLostAfter(0x200000001L).isExtentKnown()).isEqualTo(hasRecord);
        assertThat(directory.resolve("damaged").resolve(LAST_LOG)).hasSize(HEADER_BYTES + 3L * recordBytes);
    }

    @ParameterizedTest
    @CsvSource({OLD_LOG + ",0x100000002", LAST_LOG + ",0x200000002"})
    void acknowledgedRecordThatBecameZerosIsALoss(String log, long intact) throws IOException {
        zeroLastRecord(log);

        DataLoss loss = assertLostAfter(intact);
        assertThat(loss.isCoveredBy(2, LAST - 1)).isFalse();
        assertThat(loss.isCoveredBy(2, LAST)).isTrue();
    }

    @ParameterizedTest
    @CsvSource({OLD_LOG + ",0", LAST_LOG + ",0x100000003"})
    void missingLogIsALoss(String log, long intact) throws IOException {
        Files.delete(data.resolve(log));
        assertLostAfter(intact);
    }

    @Test
    void interruptedRepairDoesNotHideTheLoss() throws IOException {
        zeroLastRecord(OLD_LOG);
        Path obstacle = Files.createDirectories(directory.resolve("acknowledged.new"));
        assertThatThrownBy(this::repair).isInstanceOf(IOException.class);
        Files.delete(obstacle);

        assertThat(assertLostAfter(0x100000002L).isCoveredBy(2, LAST - 1)).isFalse();
    }

    @Test
    void lossEndsOnlyWhenEverythingIsBackOnDisk() throws Throwable {
        zeroLastRecord(LAST_LOG);
        follow(2, log -> {});
        assertLostAfter(LAST - 1);

        follow(2, log -> append(log, LAST));
        assertNothingLost();
    }

    @Test
    void damagedSnapshotsAreReplacedByTheLogs() throws Throwable {
        follow(2, log -> log.save(load(), new ConcurrentHashMap<>(), false));
        for (String snapshot : List.of("snapshot.200000003", "snapshot.0")) {
            change(snapshot, bytes -> bytes[bytes.length / 2] ^= 1);
            assertNothingLost();
            assertThat(directory.resolve("damaged").resolve(snapshot)).exists();
        }
    }

    @Test
    void damagedLogThatASnapshotCoversIsNoLoss() throws Throwable {
        follow(2, log -> log.save(load(), new ConcurrentHashMap<>(), false));
        change(LAST_LOG, bytes -> bytes[0] ^= 1);
        change(OLD_LOG, bytes -> bytes[bytes.length / 2] ^= 1);
        assertNothingLost();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void damagedSnapshotFromTheLeaderIsALoss(boolean hasRecord) throws Throwable {
        DataTree leaders = load();
        leaders.lastProcessedZxid = 0x200000009L;
        follow(2, log -> log.save(leaders, new ConcurrentHashMap<>(), true));
        writeEpoch(3);
        assertThat(repair().isPending()).isFalse();

        Files.write(data.resolve("snapshot.200000009"), new byte[0]);
        keepRecord(hasRecord);
        assertLostAfter(LAST);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void snapshotThatWasNotRenamedIsUsedIfItIsIntact(boolean isIntact) throws Throwable {
        DataTree leaders = load();
        leaders.lastProcessedZxid = 0x200000009L;
        follow(2, log -> log.save(leaders, new ConcurrentHashMap<>(), true));
        Files.move(data.resolve("snapshot.200000009"), data.resolve("snapshot.200000009.tmp"));
        if (!isIntact) {
            change("snapshot.200000009.tmp", bytes -> bytes[bytes.length / 2] ^= 1);
        }

        assertThat(repair().isPending()).isEqualTo(!isIntact);
        assertThat(load().lastProcessedZxid).isEqualTo(isIntact ? leaders.lastProcessedZxid : LAST);
    }

    @Test
    void truncationByTheLeaderIsNoLoss() throws Throwable {
        writeEpoch(3);
        follow(4, log -> log.truncateLog(LAST));
        assertNothingLost();
    }

    @ParameterizedTest
    @ValueSource(strings = {"currentEpoch", "acceptedEpoch"})
    void epochIsRestoredOnlyFromTheRecord(String name) throws Throwable {
        follow(12, log -> {});
        for (String damage : List.of("", "\0\0", "1")) {
            Files.writeString(data.resolve(name), damage);
            assertNothingLost();
            assertThat(data.resolve(name)).hasContent("12");
        }
        Files.writeString(data.resolve(name), "");
        keepRecord(false);
        assertThat(assertLostAfter(LAST).isExtentKnown()).isFalse();
    }

    @Test
    void recordFromBeforeADowngradeIsNotTrusted() throws Throwable {
        byte[] outdated = Files.readAllBytes(directory.resolve(AcknowledgedFile.NAME));
        writeEpoch(3);
        Files.write(directory.resolve(AcknowledgedFile.NAME), outdated);
        change("log.300000001", bytes -> bytes[bytes.length / 2] ^= 1);

        assertThat(assertLostAfter(0x300000001L).isExtentKnown()).isFalse();
    }

    @Test
    void recordOfManyEpochsFitsItsSector() {
        Acknowledged many = new Acknowledged(1, 1, List.of(7L));
        for (long epoch = 1; epoch <= 100; epoch++) {
            many = many.logged((epoch << 32) + 1);
        }
        assertThat(Acknowledged.parse(many.toBytes()).orElseThrow().zxids())
                .startsWith(7L)
                .endsWith((100L << 32) + 1);
    }

    private void assertNothingLost() throws IOException {
        assertThat(repair().isPending()).isFalse();
        DataTree tree = load();
        assertThat(tree.lastProcessedZxid).isEqualTo(LAST);
        assertThat(tree.getNode("/").getChildren()).contains("100000001", "100000003", "200000001", "200000003");
    }

    private DataLoss assertLostAfter(long zxid) throws IOException {
        assertThat(repair().isPending()).isTrue();
        assertThat(load().lastProcessedZxid).isEqualTo(zxid);
        DataLoss afterRestart = repair();
        assertThat(afterRestart.isPending()).isTrue();
        return afterRestart;
    }

    private DataLoss repair() throws IOException {
        DataLoss loss = new DataLoss(directory, () -> {});
        new DataRepair(directory, loss).run().close();
        return loss;
    }

    private DataTree load() throws IOException {
        DataTree tree = new DataTree();
        FileTxnSnapLog log = new FileTxnSnapLog(directory.toFile(), directory.toFile());
        log.restore(tree, new ConcurrentHashMap<>(), (header, transaction, digest) -> {});
        log.close();
        return tree;
    }

    private void keepRecord(boolean keeps) throws IOException {
        if (!keeps) {
            Files.delete(directory.resolve(AcknowledgedFile.NAME));
        }
    }

    private void zeroLastRecord(String log) throws IOException {
        change(log, bytes -> Arrays.fill(bytes, bytes.length - recordBytes, bytes.length, (byte) 0));
    }

    private void change(String name, Consumer<byte[]> damage) throws IOException {
        byte[] bytes = Files.readAllBytes(data.resolve(name));
        damage.accept(bytes);
        Files.write(data.resolve(name), bytes);
    }

    private void writeEpoch(long epoch) throws Throwable {
        follow(epoch, log -> {
            for (int counter = 1; counter <= 3; counter++) {
                append(log, (epoch << 32) + counter);
            }
            // Removes the 64 MiB of padding.
            log.truncateLog((epoch << 32) + 3);
        });
    }

    /** Plays one run of a server. */
    private void follow(long epoch, ThrowingConsumer<StrictLog> work) throws Throwable {
        try (AcknowledgedFile acknowledged = new DataRepair(directory, new DataLoss(directory, () -> {})).run()) {
            load();
            Files.writeString(data.resolve("acceptedEpoch"), Long.toString(epoch));
            Files.writeString(data.resolve("currentEpoch"), Long.toString(epoch));
            acknowledged.synchronizedIn(epoch);
            StrictLog log = new StrictLog(data.toFile(), data.toFile(), acknowledged, error -> {});
            work.accept(log);
            log.close();
        }
    }

    private static void append(StrictLog log, long zxid) throws IOException {
        int type = ZooDefs.OpCode.create;
        log.append(new Request(
                1,
                1,
                type,
                new TxnHeader(1, 1, zxid, 1, type),
                new CreateTxn("/" + Long.toHexString(zxid), new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, false, -1),
                zxid));
        log.commit();
    }
}
