package io.drover.sim.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** People, backups and storage act on VMs that are under care. Each case has VMs of its own. */
@Tag("laboratory")
@Tag("slow")
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "the launcher of drover-sim that is written here is a shell script")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class HypervOtherHandsTest {
    private static Estate estate;

    @BeforeAll
    static void bringUp(@TempDir Path home) throws Exception {
        estate = new Estate(home);
    }

    @AfterAll
    static void takeDown() {
        estate.close();
    }

    @AfterEach
    void removeVms() throws IOException {
        for (JsonNode vm : estate.cluster.vms()) {
            String name = vm.path("name").asText();
            var unused = estate.drover("vm stop " + name + " --off --wait");
            estate.succeeds("vm remove " + name);
        }
    }

    @Test
    @Order(1)
    void aCopyWithTheSameGuidIsNeverStartedInPlaceOfTheVm() throws Exception {
        estate.add("original", "node1", "");
        estate.control("vm/copy?vm=original&as=restored&to=hv2&folder=\\\\fs\\vms\\last-week");
        estate.control("vm/copy?vm=original&as=replica&to=hv3");

        for (String node : List.of("node2", "node3")) {
            estate.until(() -> assertThat(estate.drover("vm migrate original --type restart --dry-run --to " + node)
                            .all())
                    .contains("another copy of it"));
            assertThat(estate.drover("vm migrate original --type restart --wait --to " + node)
                            .code())
                    .isNotZero();
        }

        estate.awaitRunning("original", "node1");
        assertThat(estate.status() + estate.events("original")).doesNotContain("stale", "Remove-VM");
        assertThat(estate.succeeds("vm show original -o json")).doesNotContain("last-week");
        assertThat(estate.touches("original")).isEmpty();
    }

    @Test
    @Order(2)
    void aVmThatSomebodyMovesIsFollowed() throws Exception {
        estate.add("wanderer", "node1", "");

        estate.control("vm/move?vm=wanderer&to=hv2");
        estate.awaitRunning("wanderer", "node2");
        estate.control("vm/move?vm=wanderer&to=hv1");
        estate.awaitRunning("wanderer", "node1");

        estate.awaitTruth("wanderer", "restarts 0 hosts HV1>HV2>HV1");
        assertThat(estate.touches("wanderer")).isEmpty();
        assertThat(estate.events("wanderer")).contains("somebody");
    }

    @Test
    @Order(3)
    void aVmThatHypervTurnsOffForItsStorageIsStartedWhenThatIsBack() throws Exception {
        estate.add("starved", "node1", "");

        estate.control("file-server?seconds=3600");
        estate.control("vm/stall?vm=starved&seconds=3");
        estate.control("file-server?seconds=0");
        estate.awaitField("starved", "message", "its storage to return");
        assertThat(estate.field("starved", "desired")).isEqualTo("Running");
        assertThat(estate.status()).doesNotContain("Healthy");
        // The storage may be away for one host only, so a long outage has another host try.
        estate.until(() -> assertThat(estate.events("starved")).containsPattern("waits for its storage on node[23]"));
        estate.control("vm/stall?vm=starved&on=false");

        estate.until(() -> assertThat(estate.truth("starved")).startsWith("restarts 1"));
        estate.awaitField("starved", "state", "Running");
        assertThat(estate.events("starved")).doesNotContain("stale", "could not be started");
    }

    @Test
    @Order(4)
    void aVmThatIsTurnedOffAndOnAgainIsWantedAgain() throws Exception {
        estate.add("toggled", "node2", "");

        estate.control("vm/state?vm=toggled&to=off");
        estate.awaitField("toggled", "desired", "Off");
        estate.control("vm/state?vm=toggled&to=running");

        estate.awaitRunning("toggled", "node2");
        assertThat(estate.field("toggled", "desired")).isEqualTo("Running");
        assertThat(estate.touches("toggled")).isEmpty();
    }

    @Test
    @Order(5)
    void aVmThatABackupSavesStaysSavedUntilTheBackupRestoresIt() throws Exception {
        estate.add("saved", "node3", "");

        estate.control("vm/backup?vm=saved&saved-state=true&seconds=15");
        estate.until(
                () -> assertThat(estate.events("saved")).contains("was saved by somebody else", "is no longer saved"));

        estate.awaitRunning("saved", "node3");
        assertThat(estate.touches("saved")).isEmpty();
        assertThat(estate.truth("saved")).isEqualTo("restarts 0 hosts HV3");
    }

    @Test
    @Order(6)
    void aDrainWaitsForABackupAndItsMerge() throws Exception {
        estate.add("busy", "node3", "");
        estate.control("vm/backup?vm=busy&step=read");
        estate.awaitField("busy", "message", "a backup");

        estate.succeeds("node drain node3");
        // Three attempts would be over in half this time.
        await().during(Duration.ofSeconds(20))
                .atMost(Lab.LIMIT)
                .pollInterval(Duration.ofSeconds(1))
                .untilAsserted(
                        () -> assertThat(estate.status()).containsPattern("drain of node3 .*waiting for a backup"));
        estate.control("vm/backup?vm=busy&step=merge");
        estate.awaitField("busy", "message", "a merge");
        assertThat(estate.touches("busy")).isEmpty();
        estate.control("vm/backup?vm=busy&step=done");

        estate.awaitStatus("node3 +Paused +Completed");
        assertThat(estate.touches("busy")).containsExactly("CALLER MigrateVirtualSystemToHost 1");
        estate.succeeds("node resume node3");
    }

    @Test
    @Order(7)
    void aRestoreInPlaceIsNotSpoiled() throws Exception {
        estate.add("restored", "node1", "");

        estate.control("vm/restore?vm=restored&seconds=10");
        estate.until(() -> assertThat(estate.events("restored")).contains("has gone"));
        estate.until(() -> estate.control("vm/state?vm=restored&to=running"));

        estate.awaitRunning("restored", "node1");
        assertThat(estate.touches("restored")).isEmpty();
    }

    @Test
    @Order(8)
    void placementUsesWhatAVmTakesNow() throws Exception {
        long mib = 600 << 10;
        estate.create("elastic", "node1", "&with=dynamic-memory");
        estate.awaitUnclustered("elastic", "node1");
        assertThat(estate.succeeds("vm add elastic --memory 4MiB")).contains("its memory is 1 GiB");
        estate.add("enlarged", "node2", "");

        for (String vm : List.of("elastic", "enlarged")) {
            estate.control("vm/memory?vm=" + vm + "&mib=" + mib);
        }
        for (String vm : List.of("elastic", "enlarged")) {
            estate.awaitField(vm, "memory", Long.toString(mib << 20));
        }

        assertThat(estate.succeeds("node drain node1 --dry-run")).containsPattern("elastic .*node3");
        assertThat(estate.drover("vm migrate elastic --to node2 --dry-run").code())
                .isNotZero();
    }

    /** One death of a host serves several cases, because each takes a lease's time. */
    @Test
    @Order(9)
    void aVmWithATpmIsProtectedOnceAnotherHostHasItsKeys() throws Exception {
        estate.create("vault", "node3", "&with=tpm");
        estate.until(() -> estate.succeeds("vm add vault --yes"));
        estate.awaitField("vault", "care", "oved");

        estate.control("host?host=hv2&keys-of=hv3");

        estate.until(() -> assertThat(estate.events("vault")).contains("care=protected from now on"));
    }

    @Test
    @Order(10)
    void aNewVmIsToldOrAddedAndItsDeletionIsTold() throws Exception {
        estate.create("manual", "node1", "");
        estate.until(() -> assertThat(estate.events("manual")).contains("is new on node1"));
        estate.control("vm/state?vm=manual&to=off");

        estate.succeeds("config set placement.addNewVms=true");
        estate.create("automatic", "node2", "");
        estate.awaitRunning("automatic", "node2");
        estate.succeeds("config set placement.addNewVms=false");

        estate.control("vm/state?vm=automatic&to=off");
        estate.awaitField("automatic", "state", "Off");
        estate.control("vm/restore?vm=automatic&seconds=3600");
        estate.until(() -> assertThat(estate.events("automatic")).contains("has gone"));
    }

    @Test
    @Order(11)
    void afterAHostsDeathEachVmGoesWhereItCanStartOnceItsFilesAreFree() throws Exception {
        estate.control("host?host=hv3&keys-of=hv1");
        estate.add("sealed", "node1", "&with=tpm");
        estate.add("pinned", "node1", "&with=pass-through-disk");
        estate.until(() -> assertThat(
                        estate.drover("vm migrate sealed --to node3 --dry-run").code())
                .isZero());
        estate.succeeds("vm set sealed care=protected");
        assertThat(estate.drover("vm migrate sealed --to node2 --dry-run").all())
                .contains("lacks the key of its TPM");
        estate.control("file-server?seconds=75");

        estate.cluster.crash("node1");

        estate.awaitField("sealed", "message", "the file server to close the files that node1 had open");
        estate.awaitRunning("sealed", "node3");
        assertThat(estate.succeeds("vm show sealed")).doesNotContainPattern("failure .* on node[23]");
        estate.awaitTruth("sealed", "restarts 1 hosts HV1>HV3");
        assertThat(estate.touches("pinned")).isEmpty();

        allowClosingHandles("node1");
        estate.cluster.revive("node1");
        estate.awaitRunning("pinned", "node1");
        estate.awaitTruth("pinned", "restarts 1 hosts HV1");
    }

    @Test
    @Order(12)
    void movesWaitWhileOthersHaveTakenTheSlotsOfEitherHost() throws Exception {
        estate.awaitAllUp();
        estate.add("leaving", "node1", "");
        estate.add("coming", "node3", "");
        for (String large : List.of("large1", "large2")) {
            estate.create(large, "node1", "&mib=32768");
            estate.control("vm/move?to=hv2&vm=" + large);
        }

        estate.succeeds("vm migrate leaving --to node3");
        estate.succeeds("vm migrate coming --to node2");

        estate.awaitRunning("leaving", "node3");
        estate.awaitRunning("coming", "node2");
        assertThat(estate.events("leaving")).contains("limit of simultaneous migrations", "try 4");
        assertThat(estate.events("coming")).contains("limit of simultaneous migrations", "try 4");
    }

    private static void allowClosingHandles(String node) throws IOException {
        Path file = estate.cluster.configOf(node);
        String server = estate.cluster.addresses().path("fileServer").asText();
        Files.writeString(
                file,
                Files.readString(file)
                        .replace("\nhypervisor:\n", "\nhypervisor:\n  fileServers: {fs: '" + server + "'}\n"));
    }

    @Test
    @Order(13)
    void anAgentThatMayCloseADeadHostsHandlesDoesNotWaitForTheFileServer() throws Exception {
        estate.awaitAllUp();
        estate.add("urgent", "node2", "");
        estate.succeeds("vm set urgent possibleOwners=node1,node2");
        estate.control("file-server?seconds=3600");

        estate.cluster.crash("node2");

        estate.awaitRunning("urgent", "node1");
        estate.awaitTruth("urgent", "restarts 1 hosts HV2>HV1");
    }
}
