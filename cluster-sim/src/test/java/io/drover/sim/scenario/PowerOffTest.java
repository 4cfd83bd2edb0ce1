package io.drover.sim.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.model.VmId;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** When a fencing device powers off node3, which runs the highly available VM db and fails at 40 s. */
class PowerOffTest {
    private static final String CUT_OFF = "{at: 40s, network: {node: node3, up: false}}";
    private static final String CRASH = "{at: 40s, blueScreen: {node: node3}}";
    private static final String CLOSING = "failover.closeHandles: true";

    /** What else the host runs. */
    enum Other {
        NOTHING("", "", ""),
        STOPPED_VM(", {name: dc, owner: node3, localDisk: 40GiB, care: moved, state: off}", "", ""),
        MIGRATION_ONLY(", {name: dc, owner: node3, localDisk: 40GiB, care: moved}", "", ""),
        MONITOR_ONLY(", {name: dc, owner: node3, localDisk: 40GiB, care: watched}", "", ""),
        UNKNOWN("", "{at: 2s, bystander: {node: node3}}, ", ""),
        ROLE("", "", "windowsCluster: {nodes: [node3], roles: [{name: dc, owner: node3}]}");

        private final String vm;
        private final String step;
        private final String key;

        Other(String vm, String step, String key) {
            this.vm = vm;
            this.step = step;
            this.key = key;
        }
    }

    @ParameterizedTest
    @CsvSource({
        "MIGRATION_ONLY, failover.closeHandles: true",
        "MONITOR_ONLY, failover.closeHandles: false",
        "UNKNOWN, failover.strictFencing: true",
        "UNKNOWN, failover.closeHandles: true",
        "ROLE, failover.closeHandles: false",
        "UNKNOWN, lease.keepPaused: 90s",
        "UNKNOWN, lease.killTime: 6s"
    })
    void hostWithOtherVmsStaysOnIfItsSaveFreesTheDisks(Other other, String setting) {
        assertThat(powerOffs(play(other, setting, CUT_OFF))).isZero();
    }

    @Test
    void hostWithOtherVmsStaysOnWhileItsWatchdogProcessSaves() {
        String steps = CUT_OFF + ", {at: 40s, process: {node: node3, action: kill}}";

        assertThat(powerOffs(play(Other.UNKNOWN, CLOSING, steps))).isZero();
    }

    @Test
    void hostWithOtherVmsStaysOnWhileItSavesOneVmAfterAnother() {
        String vms = IntStream.rangeClosed(1, 60)
                .mapToObj(number -> ", {name: vm" + number + ", memory: 512MiB, owner: node3, share: vms}")
                .collect(Collectors.joining());

        assertThat(powerOffs(play(vms, "", CLOSING, Other.UNKNOWN.step + CUT_OFF)))
                .isZero();
    }

    @ParameterizedTest
    @EnumSource(names = {"MIGRATION_ONLY", "MONITOR_ONLY", "UNKNOWN", "ROLE"})
    void crashedHostWithOtherVmsIsPoweredOffAfterTheTimeToSave(Other other) {
        Result result = play(other, CLOSING, CRASH);

        assertThat(powerOffs(result)).isOne();
        assertThat(outage(result)).isBetween(Duration.ofSeconds(48), Duration.ofSeconds(56));
    }

    @ParameterizedTest
    @EnumSource(names = {"NOTHING", "STOPPED_VM"})
    void crashedHostWithoutOtherGuestsIsPoweredOffWhenItsLeaseEnds(Other other) {
        assertThat(outage(play(other, CLOSING, CRASH))).isLessThan(Duration.ofSeconds(20));
    }

    @Test
    void hostThatIsOffGetsNoTimeToSave() {
        Result result = play(Other.MIGRATION_ONLY, CLOSING, "{at: 40s, power: {node: node3, on: false}}");

        assertThat(outage(result)).isLessThan(Duration.ofSeconds(8));
    }

    @Test
    void hostThatPassedForDeadIsPoweredOffIfItsVmStillWaitsWhenTheDeviceAnswers() {
        String steps = "{at: 39s, device: {node: node3, mood: silent}}, " + CRASH
                + ", {at: 41s, fileServer: {keeps: 2h, closes: false}}, {at: 80s, device: {node: node3, mood: well}}"
                + ", {at: 100s, fileServer: {keeps: 2h, closes: true}}";

        assertThat(powerOffs(play(Other.NOTHING, CLOSING, steps))).isOne();
    }

    private static long powerOffs(Result result) {
        return result.journal().stream()
                .filter(line -> line.contains("node3 has no power: its fencing device"))
                .count();
    }

    private static Duration outage(Result result) {
        return result.vms().get(new VmId("db")).longestOutage();
    }

    private static Result play(Other other, String settings, String steps) {
        return play(other.vm, other.key, settings, other.step + steps);
    }

    private static Result play(String vms, String key, String settings, String steps) {
        String text = """
            nodes: {count: 3, fencing: device, disk: 200GiB}
            registrations: true
            atomicSwitchOver: true
            settings: {lease.toleratedInterruption: 10s, lease.pauseBefore: 1s, %s}
            %s
            vms: [{name: db, owner: node3, share: vms}%s]
            timeline: [{at: 1s, fileServer: {keeps: 2h, closes: true}}, %s]
            until: 4m
            expect: {vms: {db: {node: [node1, node2], state: running}}}
            """.formatted(settings, key, vms, steps);
        Result result = Play.play(ScenarioReader.read(text, Path.of("power-off.yaml")), 20_000);
        assertThat(result.broken()).isEmpty();
        return result;
    }
}
