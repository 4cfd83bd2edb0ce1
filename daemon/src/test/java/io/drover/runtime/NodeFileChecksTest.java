package io.drover.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.drover.config.AgentConfig;
import io.drover.config.ConfigFile;
import io.drover.coordination.RecordKey;
import io.drover.hyperv.moves.WindowsHostFiles;
import io.drover.hypervisor.FileMoveChecks.Part;
import io.drover.hypervisor.HostFiles;
import io.drover.hypervisor.MoveFindings;
import io.drover.model.Finding;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.report.HostedVm;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.DiskSpec;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.GuestStatus;
import io.drover.model.vm.StoragePlan;
import io.drover.model.vm.VmRecord;
import io.drover.model.vm.VmSpec;
import io.drover.node.MemoryRecords;
import io.drover.qemu.files.LinuxFiles;
import io.drover.qemu.host.HostProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Where the files of a VM may go, and which may not leave. */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs symbolic links and Linux paths")
class NodeFileChecksTest {
    private static final VmId DB = new VmId("db");
    private static final String WINDOWS = "type: hyperv, address: hv1";

    private final MemoryRecords records = new MemoryRecords();
    private final List<HostedVm> hosted = new ArrayList<>();

    @TempDir
    private Path folder;

    private String hypervisor = "type: qemu, directory: guests";

    @BeforeEach
    void makeHost() throws IOException {
        Files.createDirectories(folder.resolve("data"));
        Files.createDirectories(folder.resolve("guests/db"));
        Files.createFile(Files.createDirectories(folder.resolve("a")).resolve("db.raw"));
        Files.createDirectories(folder.resolve("node2"));
        Files.createFile(folder.resolve("node2/agent.lock"));
        Files.createFile(folder.resolve("node2/identity"));
        Files.createSymbolicLink(folder.resolve("a/to-guest"), folder.resolve("guests/db"));
        Files.createSymbolicLink(folder.resolve("a/to-memory"), Path.of("/run"));
        Files.createSymbolicLink(folder.resolve("a/to-nothing"), folder.resolve("data/later"));
        Files.createSymbolicLink(folder.resolve("a/up"), folder);
        record("db", "node1", at("a/db.raw"));
    }

    private String at(String path) {
        return path.matches("/.*|.*\\\\.*") ? path : folder + "/" + path;
    }

    private void record(String name, String node, String... disks) {
        VmSpec spec = VmSpec.of(new VmId(name), 1 << 20)
                .withDisks(Stream.of(disks)
                        .map(disk -> new DiskSpec(disk, disk.substring(disk.lastIndexOf('.') + 1)))
                        .toList());
        records.put(
                RecordKey.of(spec.id()),
                VmRecord.added(spec, DesiredState.RUNNING).assignedTo(new NodeId(node)));
    }

    private List<Finding<String>> objections(StoragePlan plan, Part part) throws IOException {
        Path file = Files.writeString(folder.resolve("agent.yaml"), """
            {cluster: prod, node: node1, dataDirectory: data, grpc: "0.0.0.0:7443", advertisedGrpc: "hv1:7443",
             zookeeper: {connect: "zk1:2181"}, hypervisor: {%s}}
            """.formatted(hypervisor));
        AgentConfig config = ConfigFile.read(file);
        HostFiles files = hypervisor.startsWith(WINDOWS) ? WindowsHostFiles.FILES : new LinuxFiles();
        DiskUsers users =
                new DiskUsers(config.node(), config.localFolder(), records, files, () -> hosted, Runnable::run);
        return new NodeFileChecks(records, files, new HostTargets(config, file, files), users)
                .objections(DB, plan, part);
    }

    private StoragePlan into(String place) {
        return new StoragePlan(at(place), new TreeMap<>());
    }

    private String said(String place) throws IOException {
        return objections(into(place), Part.BOTH).toString();
    }

    @ParameterizedTest
    @CsvSource({
        "guests/db/memory.used, is reserved for the files",
        "data/voter.new, is reserved for the files",
        "logs/agent.log, is reserved for the files",
        "node2/guests/db/memory, is reserved for the files",
        "a/to-guest/memory, is reserved for the files",
        "a/to-guest/../other, is reserved for the files",
        "a/new/../to-guest/memory, is reserved for the files",
        "a/.././/data/x, is reserved for the files",
        "a/db.raw.moving, is reserved for the files",
        "a/db.raw.moving.new, is reserved for the files",
        "/dev/db, is reserved for the files",
        "/dev/shm/db, a reboot",
        "/run/drover/db, a reboot",
        "a/to-memory/db, a reboot",
        "a/to-nothing/db, cannot be examined"
    })
    void placesWhereADiskWouldNotLastAreRefused(String place, String why) throws IOException {
        StoragePlan ofDisk = new StoragePlan("", new TreeMap<>(Map.of("db.raw", at(place))));

        for (StoragePlan plan : List.of(ofDisk, into(place))) {
            assertThat(objections(plan, Part.TARGET)).singleElement().asString().contains(why, "DEFEATS");
        }
        assertThat(objections(ofDisk, Part.SOURCE))
                .as("the target judges its own paths")
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"b", "a/../b", "a/up/b", "database", "/srv/vms"})
    void otherPlacesAreTaken(String place) throws IOException {
        assertThat(objections(into(place), Part.BOTH)).isEmpty();
    }

    @Test
    void onlyADiskThatIsInATemporaryFolderAlreadyMovesWithinIt() throws IOException {
        record("db", "node1", "/srv/db.raw");
        assertThat(said("/tmp/db")).contains("a reboot");

        record("db", "node1", "/tmp/db.raw");
        assertThat(objections(into("/tmp/db"), Part.BOTH)).isEmpty();
    }

    @Test
    void anAdministratorLimitsTheTargets() throws IOException {
        hypervisor += ", localFolder: " + at("data/local") + ", moveTargets: [" + at("a") + ", /run]";

        assertThat(objections(into("a/new"), Part.BOTH)).isEmpty();
        assertThat(objections(into("data/local/db"), Part.BOTH)).isEmpty();
        for (String place : List.of("b", "ab", "a/../b", "a/up/b")) {
            assertThat(said(place)).as(place).contains("hypervisor.moveTargets");
        }
        assertThat(said("/run/db")).contains("a reboot");
        assertThat(said("data/local/..")).contains("is reserved for the files");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "[vms]", "['D:\\VMs']"})
    void aLimitThatNamesNoFolderOfTheHostIsAnError(String value) {
        hypervisor += ", moveTargets: " + value;

        assertThatThrownBy(() -> said("b")).hasMessageContaining("hypervisor.moveTargets");
    }

    @ParameterizedTest
    @CsvSource({
        "C:\\ProgramData\\Drover\\data, is reserved for the files",
        "c:\\x\\..\\PROGRAMDATA.\\drover, is reserved for the files",
        "\\\\?\\C:\\Program Files/Drover, is reserved for the files",
        "\\\\hv2\\c$\\ProgramData\\Drover, is reserved for the files",
        "D:\\VMs\\other.vhdx:stream, is reserved for the files",
        "C:\\Windows\\Temp\\db, a reboot",
        "D:\\VMs\\..\\db, moveTargets",
        "\\\\fs\\other\\db, moveTargets",
        "\\\\hv9\\d$\\VMs\\db, moveTargets",
        "d:\\vms\\db, []",
        "\\\\FS\\VMs\\db, []"
    })
    void windowsPathsAreJudgedInAnySpelling(String place, String why) throws IOException {
        hypervisor = WINDOWS + ", moveTargets: ['D:\\VMs', '\\\\fs\\vms']";
        record("db", "node1", "E:\\db.vhdx");

        assertThat(said(place)).contains(why);
    }

    @Test
    void aDrainTakesLocalFilesAlongAndLeavesThoseOnSharesWhateverTheLimit() throws IOException {
        hypervisor = WINDOWS + ", localFolder: 'D:\\VMs', moveTargets: []";
        String shared = "\\\\fs\\vms\\log.vhdx";
        record("db", "node2", "E:\\db.vhdx", shared);
        record("other", "node2", shared);

        assertThat(objections(new StoragePlan("D:\\VMs\\db", new TreeMap<>(Map.of(shared, shared))), Part.TARGET))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"a/db.raw", "a//./db.raw", "a/up/a/db.raw", "b/db.raw"})
    void aFileThatAnotherVmNamesNeitherLeavesNorIsTaken(String named) throws IOException {
        record("other", "node2", at(named));

        assertThat(said("b")).contains(MoveFindings.FILE_NEEDED, "VM 'other' needs", "DEFEATS");
    }

    @Test
    @Tag("integration")
    @Tag("extended")
    void aFileThatAnotherVmsDiskIsBuiltOnStays() throws IOException {
        for (List<String> link : List.of(List.of("a/middle.qcow2", "db.raw"), List.of("top.qcow2", "a/middle.qcow2"))) {
            HostProgram.run(
                    "prepare",
                    "",
                    "qemu-img",
                    "create",
                    "-f",
                    "qcow2",
                    "-u",
                    "-F",
                    "raw",
                    "-b",
                    link.get(1),
                    at(link.get(0)),
                    "1M");
        }
        record("other", "node2", at("top.qcow2"));

        assertThat(objections(into("b"), Part.SOURCE).toString()).contains("VM 'other' needs");
    }

    @Test
    void theSamePathOnAnotherHostsOwnDisksIsAnotherFile() throws IOException {
        hypervisor += ", localFolder: " + at("a");
        record("other", "node2", at("a/db.raw"));
        assertThat(objections(into("b"), Part.BOTH)).isEmpty();

        record("other", "node1", at("a/db.raw"));
        assertThat(said("b")).contains("VM 'other' needs");
    }

    @Test
    void aFileOfAVmThatOnlyTheHostKnowsStays() throws IOException {
        hypervisor = WINDOWS;
        record("db", "node1", "E:\\db.vhdx");
        hosted.add(HostedVm.of(new GuestStatus(new VmId("rescue"), GuestState.OFF, 0, false, ""))
                .withDisks(List.of(new DiskSpec("e:\\DB.vhdx", "vhdx"))));

        assertThat(said("D:\\VMs")).contains("VM 'rescue' needs");
    }

    @Test
    void aDiskOfAnotherVmThatCannotBeReadIsADoubt() throws IOException {
        record(
                "other",
                "node2",
                Files.createDirectory(folder.resolve("folder.qcow2")).toString());

        assertThat(objections(into("b"), Part.BOTH))
                .extracting(Finding::kind, Finding::effect)
                .containsExactly(tuple(MoveFindings.NOT_KNOWN, Finding.Effect.UNCHECKED));
    }

    @Test
    void noFileMovesWhileTheRecordsCannotBeRead() throws IOException {
        records.setUnreachable(true);

        assertThat(said("b")).contains(MoveFindings.NOT_KNOWN, "DEFEATS");
        assertThat(objections(StoragePlan.NONE, Part.BOTH)).isEmpty();
    }
}
