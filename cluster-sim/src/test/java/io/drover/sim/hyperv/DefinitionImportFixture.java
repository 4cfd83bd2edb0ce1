package io.drover.sim.hyperv;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.sim.hyperv.host.Fitting;
import io.drover.sim.hyperv.host.OtherHands;
import io.drover.sim.hyperv.host.WindowsSetup;
import io.drover.sim.hyperv.misbehaviour.Misbehaviour;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;

/** One VM with a TPM that runs on HV1, and the steps of a failover by hand. */
abstract class DefinitionImportFixture extends HostsFixture {
    static final String ROOT = EmulatedHosts.spec(1).folder();
    static final String COPY = ROOT + "\\copy";
    static final String SETTINGS = "Msvm_VirtualSystemSettingData";
    static final List<String> ENDINGS = List.of(".vmcx", ".vmgs", ".vmrs");

    @Override
    EmulatedHostsSettings settings() {
        return EmulatedHostsSettingsBuilder.builder(super.settings().of(2, 0))
                .tickEvery(Duration.ofMillis(500))
                .build();
    }

    @BeforeEach
    void run() {
        hosts.host("HV2").equipment().copyKeysOf(hosts.host("HV1"));
        hosts.host("HV1").startNow(hosts.host("HV1").create(EmulatedHosts.spec(1), "9.0", List.of(Fitting.TPM)));
        new WindowsSetup(hosts.host("HV1")).clearStartAction(VM);
        advance(2);
    }

    void forms(Misbehaviour... forms) {
        for (Misbehaviour form : forms) {
            hosts.hostNames().forEach(host -> hosts.misbehave(host, form, true));
        }
    }

    OtherHands hands(String host) {
        return new OtherHands(hosts.host(host), hosts.host(host).vm(VM).orElseThrow());
    }

    Path path(String windows) {
        return hosts.resolve("HV1", windows);
    }

    Path file(String root, String ending) {
        return path(root + "\\Virtual Machines\\" + VM + ending);
    }

    List<Path> listing(String folder) throws IOException {
        if (!Files.isDirectory(path(folder))) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(path(folder))) {
            return files.toList();
        }
    }

    List<Path> disks() throws IOException {
        return listing(ROOT + "\\Virtual Hard Disks");
    }

    void copy(String from, String to) throws IOException {
        for (String folder : List.of("\\Virtual Machines", "\\Snapshots")) {
            Path target = Files.createDirectories(path(to + folder));
            for (Path each : listing(from + folder)) {
                hosts.site().storage().copy(each, target.resolve(each.getFileName()));
            }
        }
    }

    /** Renames the files of a definition, from one further ending to another. */
    void rename(String root, String from, String to) throws IOException {
        for (String each : ENDINGS) {
            Files.move(file(root, each + from), file(root, each + to));
        }
    }

    /** Lets the job of an answer end, and returns its state. */
    String ended(Caller host, Caller.Answer answer) {
        advance(2);
        return host.state(Caller.job(answer));
    }

    Caller.Answer importFrom(Caller host, String root) {
        return host.management(
                "ImportSystemDefinition",
                "<p:SystemDefinitionFile>" + root + "\\Virtual Machines\\" + VM + ".vmcx</p:SystemDefinitionFile>"
                        + "<p:SnapshotFolder>" + root + "\\Snapshots</p:SnapshotFolder>");
    }

    static String roots(String parameter, String root, String... names) {
        return Caller.instance(
                parameter,
                SETTINGS,
                Stream.concat(
                                Stream.of("string InstanceID Microsoft:" + VM),
                                Stream.of(names).map(name -> "string " + name + "DataRoot " + root))
                        .toArray(String[]::new));
    }

    void register(Caller host, String root) {
        assertThat(ended(host, importFrom(host, root))).isEqualTo("7");
        String roots = roots("SystemSettings", root, "Configuration", "Snapshot", "SwapFile", "Suspend", "Log");
        assertThat(host.management("ModifySystemSettings", roots).returnValue()).isZero();
        String planned = Caller.vm("PlannedSystem", "Msvm_PlannedComputerSystem", VM);
        assertThat(ended(host, host.management("RealizePlannedSystem", planned)))
                .isEqualTo("7");
    }

    void change(Caller host, int state) {
        Caller.Answer answer = host.requestState(VM, state);
        advance(1);
        assertThat(ended(host, answer)).isEqualTo("7");
    }

    /** HV1 dies, HV2 starts the VM from a copy, and HV1 returns. */
    void failOver(boolean renames) throws IOException {
        hosts.powerOff("HV1");
        copy(ROOT, COPY);
        if (renames) {
            rename(ROOT, "", ".retired");
        }
        register(hv2, COPY);
        change(hv2, 2);
        hosts.powerOn("HV1");
    }

    static Caller.Answer destroy(Caller host) {
        return host.management("DestroySystem", Caller.vm("AffectedSystem", "Msvm_ComputerSystem", VM));
    }

    static String setting(Caller host, String instance, String name) {
        return host.get(SETTINGS, Map.of("InstanceID", instance)).first(name).orElseThrow();
    }

    static boolean isCritical(Caller host) {
        return host.get("Msvm_ComputerSystem", Caller.selectors("Msvm_ComputerSystem", VM))
                .first("HealthState")
                .orElseThrow()
                .equals("25");
    }

    /** Takes a checkpoint, lets the guest write, and returns the checkpoint's InstanceID. */
    String checkpoint(Caller host, int type) {
        Caller.Answer answer = host.service(
                "Msvm_VirtualSystemSnapshotService",
                "CreateSnapshot",
                Caller.vm("AffectedSystem", "Msvm_ComputerSystem", VM) + "<p:SnapshotType>" + type
                        + "</p:SnapshotType>");
        advance(1);
        return answer.first("Selector").orElseThrow(() -> new AssertionError(answer.text()));
    }

    private String onCheckpoint(Caller host, String method, String parameter, String id) {
        String reference = Caller.reference(SETTINGS, Map.of("InstanceID", id));
        return ended(
                host,
                host.service(
                        "Msvm_VirtualSystemSnapshotService",
                        method,
                        "<p:" + parameter + ">" + reference + "</p:" + parameter + ">"));
    }

    String apply(Caller host, String id) {
        return onCheckpoint(host, "ApplySnapshot", "Snapshot", id);
    }

    void delete(Caller host, String id) {
        assertThat(onCheckpoint(host, "DestroySnapshot", "AffectedSnapshot", id))
                .isEqualTo("7");
    }

    /** Leaves the VM running above its first checkpoint, beside a branch with a second one. Returns both. */
    List<String> branches() {
        List<String> both = List.of(checkpoint(hv1, 2), checkpoint(hv1, 2));
        change(hv1, 3);
        assertThat(apply(hv1, both.get(0))).isEqualTo("7");
        change(hv1, 2);
        return both;
    }

    static void allowMerges(Caller host, int state) {
        String type = "Msvm_DiskMergeSettingData";
        String id = Caller.text(
                host.query("SELECT * FROM " + type + " WHERE InstanceID LIKE 'Microsoft:" + VM + "%'")
                        .get(0),
                "InstanceID");
        String data = Caller.instance("SettingData", type, "string InstanceID " + id, "uint32 EnabledState " + state);
        assertThat(host.management("ModifyDiskMergeSettings", data).returnValue())
                .isZero();
    }
}
