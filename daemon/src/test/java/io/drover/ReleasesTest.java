package io.drover;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import io.drover.api.events.EventJournal;
import io.drover.api.history.LoadFolder;
import io.drover.api.history.StoredEvents;
import io.drover.api.history.StoredShifts;
import io.drover.codec.RecordCodec;
import io.drover.config.ConfigFile;
import io.drover.coordination.RecordKey;
import io.drover.disk.BootMark;
import io.drover.disk.CheckedFile;
import io.drover.disk.ClusteredFile;
import io.drover.disk.FolderIdentity;
import io.drover.disk.LeaseFile;
import io.drover.disk.NodeDisk;
import io.drover.disk.VoterFile;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.node.FencingState;
import io.drover.model.operation.Operation;
import io.drover.model.operation.OperationKind;
import io.drover.model.settings.ClusterSettings;
import io.drover.model.settings.OldDefaults;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.Phase;
import io.drover.model.vm.ProtectedGuests;
import io.drover.platform.backup.BackupFile;
import io.drover.proto.v1.AssignmentsRecord;
import io.drover.proto.v1.Backup;
import io.drover.proto.v1.ClusterSettingsRecord;
import io.drover.proto.v1.EpochRecord;
import io.drover.proto.v1.Event;
import io.drover.proto.v1.EventSegment;
import io.drover.proto.v1.LeaseMemoryFile;
import io.drover.proto.v1.LiveRecord;
import io.drover.proto.v1.LoadPoint;
import io.drover.proto.v1.LoadSample;
import io.drover.proto.v1.NodeRecord;
import io.drover.proto.v1.OperationRecord;
import io.drover.proto.v1.StoredShift;
import io.drover.proto.v1.VmRecord;
import io.drover.proto.v1.VmSpec;
import io.drover.proto.v1.VoterMemoryFile;
import io.drover.proto.v1.VoterSetRecord;
import io.drover.qemu.files.GuestFolder;
import io.drover.runtime.watchdog.WatchdogProcess;
import io.drover.zookeeper.PathLayout;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.zookeeper.server.DataTree;
import org.apache.zookeeper.server.persistence.FileTxnSnapLog;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Opens what each release has stored. {@code deploy/record-fixture} has made the files; never make one again. */
class ReleasesTest {
    private static final Path FIXTURES = Path.of("src/test/resources/releases");
    private static final PathLayout LAYOUT = PathLayout.of("local");
    private static final NodeId NODE = new NodeId("node1");
    private static final VmId MOVING = new VmId("vm1");
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Map<String, Message> TYPES = Map.of(
            "vms", VmRecord.getDefaultInstance(),
            "nodes", NodeRecord.getDefaultInstance(),
            "live", LiveRecord.getDefaultInstance(),
            "assignments", AssignmentsRecord.getDefaultInstance(),
            "operations", OperationRecord.getDefaultInstance(),
            "config", ClusterSettingsRecord.getDefaultInstance(),
            "voters", VoterSetRecord.getDefaultInstance(),
            "epoch", EpochRecord.getDefaultInstance());

    @TempDir
    private Path folder;

    private final Map<RecordKey<?>, byte[]> records = new HashMap<>();

    static List<String> releases() throws IOException {
        return Files.readAllLines(Path.of("../deploy/testing/releases.sh")).stream()
                .filter(line -> line.matches(" +echo \\d+\\.\\d+\\.\\d+ .*"))
                .map(line -> line.strip().split(" ", -1)[1])
                .toList();
    }

    @Test
    void theListOfReleasesIsRead() throws IOException {
        assertThat(releases()).startsWith("0.1.0", "0.2.0").contains("0.8.0");
    }

    @ParameterizedTest
    @MethodSource("releases")
    void everythingOpensWhole(String release) throws IOException {
        unpack(release);
        Path data = folder.resolve(NODE.value());
        readRecords(data.resolve("zookeeper"));

        assertEveryFieldSurvivesARewrite();
        assertTheUnfinishedWorkIsThere(release);
        assertOnlyChosenSettingsStay();
        assertTheLeaseAndTheVoteAreRemembered(data);
        assertTheLeaseAndTheVoteSurviveARewrite(data);
        assertTheHistoryIsKept(data);
        assertTheArchiveAndTheLoadAreKept(data);
        assertTheGuestIsKnown(data);
        assertThat(ConfigFile.read(folder.resolve("node1.yaml")).node()).isEqualTo(NODE);
        if (Files.exists(data.resolve("identity"))) {
            assertThat(FolderIdentity.read(data)).map(FolderIdentity::node).contains(NODE);
        }
        // The first release made no backups.
        if (!release.equals("0.1.0")) {
            assertTheBackupIsWhole(folder.resolve("cluster.backup"));
        }
    }

    private void unpack(String release) throws IOException {
        try (FileSystem zip = FileSystems.newFileSystem(FIXTURES.resolve(release + ".zip"));
                Stream<Path> files = Files.walk(zip.getPath(""))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Path copy = folder.resolve(file.toString());
                Files.createDirectories(copy.getParent());
                Files.copy(file, copy);
            }
        }
    }

    private void readRecords(Path server) throws IOException {
        DataTree tree = new DataTree();
        FileTxnSnapLog files = new FileTxnSnapLog(server.toFile(), server.toFile());
        try {
            files.restore(tree, new HashMap<>(), (header, change, digest) -> {});
        } finally {
            files.close();
        }
        collect(tree, LAYOUT.root());
    }

    private void collect(DataTree tree, String path) {
        LAYOUT.key(path).ifPresent(key -> records.put(key, tree.getNode(path).getData()));
        tree.getNode(path).getChildren().forEach(child -> collect(tree, path + "/" + child));
    }

    private <T> T read(RecordKey<T> key) {
        return RecordCodec.decode(key, records.get(key), 1);
    }

    private void assertEveryFieldSurvivesARewrite() throws IOException {
        assertThat(records.keySet().stream().map(key -> key.kind().folder())).containsAll(TYPES.keySet());
        for (Map.Entry<RecordKey<?>, byte[]> stored : records.entrySet()) {
            RecordKey<?> key = stored.getKey();
            assertThat(fields(key, rewritten(key))).as(key.path()).containsSubsequence(fields(key, stored.getValue()));
        }
    }

    /** Does not carry unknown fields over, so every field must have been understood. */
    private <T> byte[] rewritten(RecordKey<T> key) {
        return RecordCodec.encode(key, read(key), RecordCodec.provenance(key, records.get(key)), Optional.empty());
    }

    private static List<String> fields(RecordKey<?> key, byte[] bytes) throws IOException {
        return fields(TYPES.get(key.kind().folder()).getParserForType().parseFrom(bytes));
    }

    private static List<String> fields(Message message) {
        return TextFormat.printer().printToString(message).lines().toList();
    }

    private void assertTheUnfinishedWorkIsThere(String release) {
        List<Operation> running = new ArrayList<>();
        for (RecordKey<?> key : records.keySet()) {
            if (read(key) instanceof Operation operation && !operation.state().isFinal()) {
                running.add(operation);
            }
        }
        assertThat(running).extracting(Operation::kind).containsExactly(OperationKind.DRAIN);
        assertThat(read(RecordKey.of(MOVING)).phase()).isInstanceOf(Phase.Migrating.class);
        assertThat(read(RecordKey.of(new NodeId("node3"))).fencing()).isEqualTo(FencingState.FENCED);
        assertThat(read(RecordKey.of(new VmId("vm3"))).desired()).isEqualTo(DesiredState.RUNNING);
        assertThat(read(RecordKey.of(new VmId("vm3"))).phase()).isInstanceOf(Phase.Stopped.class);
        // The first release had no rolling updates.
        assertThat(read(RecordKey.CONFIG).rollingUpdateRun().map(run -> run.pending()))
                .isEqualTo(release.equals("0.1.0") ? Optional.empty() : Optional.of(List.of(NODE)));
    }

    private void assertOnlyChosenSettingsStay() {
        ClusterSettings upgraded = OldDefaults.replaced(read(RecordKey.CONFIG), ClusterSettings.DEFAULTS);
        assertThat(ClusterSettings.SETTINGS.differences(upgraded, ClusterSettings.DEFAULTS))
                .isEqualTo(Map.of("migrationBandwidth", "16KiB", "failover.quarantineAfter", "5"));
        assertThat(upgraded.rules()).extracting(rule -> rule.name()).containsExactly("first", "second");
    }

    private void assertTheLeaseAndTheVoteAreRemembered(Path data) throws IOException {
        // On Linux, this file names a folder in the memory of the host that has written it.
        Files.delete(WatchdogProcess.folder(data).resolve("deadlines"));
        try (NodeDisk disk = new NodeDisk(data, WatchdogProcess.folder(data), new BootMark(1))) {
            assertThat(disk.lease().lastIncarnation())
                    .isEqualTo(read(RecordKey.of(NODE)).incarnation());
            assertThat(disk.lease().terms()).isEqualTo(read(RecordKey.CONFIG).lease());
            assertThat(disk.lease().voters().members())
                    .isEqualTo(read(RecordKey.VOTERS).members());
            assertThat(disk.lease().addresses()).containsEntry(new NodeId("node2"), "127.0.0.1:24102");
            assertThat(disk.voter().memory().voters().members())
                    .isEqualTo(read(RecordKey.VOTERS).members());
            assertThat(disk.voter().memory().isRevoked(new NodeId("node3"), 1)).isTrue();
        }
    }

    private static void assertTheLeaseAndTheVoteSurviveARewrite(Path data) throws IOException {
        var lease = new CheckedFile<>(data.resolve("lease"), LeaseMemoryFile.parser(), Long.MAX_VALUE);
        var vote = new CheckedFile<>(data.resolve("voter"), VoterMemoryFile.parser(), Long.MAX_VALUE);
        LeaseMemoryFile storedLease = lease.read().orElseThrow();
        VoterMemoryFile storedVote = vote.read().orElseThrow();
        LeaseFile leaseFile = new LeaseFile(data, new BootMark(storedLease.getBoot()));
        VoterFile voterFile = new VoterFile(data);

        leaseFile.write(leaseFile.read());
        voterFile.write(voterFile.read());

        assertThat(fields(lease.read().orElseThrow())).containsSubsequence(fields(storedLease));
        assertThat(fields(vote.read().orElseThrow())).containsSubsequence(fields(storedVote));
    }

    private static void assertTheArchiveAndTheLoadAreKept(Path data) throws IOException {
        List<Event> events = new ArrayList<>();
        for (Path file : filesIn(data.resolve("event-archive"))) {
            events.addAll(EventSegment.parseFrom(Files.readAllBytes(file)).getEventsList());
        }
        assertThat(StoredEvents.in(data.resolve("event-archive")))
                .containsExactlyInAnyOrderElementsOf(events)
                .allMatch(event -> event.getUnknownFields().asMap().isEmpty());

        List<LoadPoint> points = new ArrayList<>();
        for (Path file : filesIn(data.resolve("load"))) {
            try (InputStream in = Files.newInputStream(file)) {
                while (in.available() > 0) {
                    points.add(LoadSample.parseDelimitedFrom(in).getHost());
                }
            }
        }
        assertThat(new LoadFolder(data.resolve("load")).lastDay("", Instant.EPOCH))
                .isEqualTo(points);
    }

    /** The first releases lack some folders. */
    private static List<Path> filesIn(Path folder) throws IOException {
        try (Stream<Path> files = Files.exists(folder) ? Files.list(folder) : Stream.empty()) {
            return files.sorted().toList();
        }
    }

    private static void assertTheHistoryIsKept(Path data) throws IOException {
        List<String> texts = new ArrayList<>();
        for (String line : Files.readAllLines(data.resolve("events/events.jsonl"))) {
            texts.add(JSON.readTree(line).get("text").asString());
        }
        try (EventJournal journal = EventJournal.open(data.resolve("events"), NODE, InstantSource.system())) {
            assertThat(journal.latest(1000))
                    .extracting(event -> event.reason().text())
                    .isNotEmpty()
                    .isEqualTo(texts);
        }
        Path uptime = data.resolve("availability");
        if (Files.exists(uptime)) {
            long stored = filesIn(uptime).stream()
                    .filter(file -> file.toString().endsWith(".watch"))
                    .count();
            List<StoredShift> watches = StoredShifts.in(uptime, Instant.parse("2027-02-01T00:00:00Z"));
            assertThat(watches)
                    .hasSize((int) stored)
                    .allMatch(watch -> watch.getUnknownFields().asMap().isEmpty());
        }
    }

    private void assertTheGuestIsKnown(Path data) throws IOException {
        Path file = data.resolve("guests/vm1/spec.json");
        JsonNode stored = JSON.readTree(file.toFile());
        GuestFolder guest = GuestFolder.ofAgent(data.resolve("guests"), MOVING);

        guest.keep(guest.spec().orElseThrow(), Instant.parse(stored.get("since").asString()));

        assertHasEveryField(JSON.readTree(file.toFile()), stored);
        if (Files.exists(WatchdogProcess.folder(data).resolve("clustered"))) {
            assertThat(new ClusteredFile(WatchdogProcess.folder(data)).read()).contains(ProtectedGuests.named(MOVING));
        }
    }

    private static void assertHasEveryField(JsonNode rewritten, JsonNode stored) {
        if (stored.isObject()) {
            stored.properties().forEach(field -> assertHasEveryField(rewritten.path(field.getKey()), field.getValue()));
        } else if (stored.isArray()) {
            assertThat(rewritten).hasSize(stored.size());
            for (int i = 0; i < stored.size(); i++) {
                assertHasEveryField(rewritten.get(i), stored.get(i));
            }
        } else {
            assertThat(rewritten).isEqualTo(stored);
        }
    }

    private static void assertTheBackupIsWhole(Path file) throws IOException {
        Backup backup = BackupFile.read(file);

        assertThat(BackupFile.text(backup).lines().skip(1))
                .containsExactlyElementsOf(
                        Files.readAllLines(file).stream().skip(1).toList());
        assertThat(backup.getVmsList()).extracting(VmSpec::getName).containsExactly("spare", "vm1", "vm2", "vm3");
        assertThat(BackupFile.settingsToRestore(backup, Backup.getDefaultInstance(), true))
                .isEqualTo(Map.of("migrationBandwidth", "16KiB", "failover.quarantineAfter", "5"));
    }
}
