package io.drover.sim.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;

/** People, backups and storage act on VMs that are under care. Each step has VMs of its own. */
@WithClusters
class HypervOtherHandsTest {
    private HypervCluster cluster;

    @BeforeEach
    void bringUp(Clusters clusters) throws Exception {
        cluster = clusters.hyperv();
    }

    @Test
    void changesByPeopleAndBackupsAreRespected() throws Throwable {
        runSteps(
                this::aCopyWithTheSameGuidIsNeverStartedInPlaceOfTheVm,
                this::aVmThatSomebodyMovesIsFollowed,
                this::aVmThatIsTurnedOffAndOnAgainIsWantedAgain,
                this::aVmThatABackupSavesStaysSavedUntilTheBackupRestoresIt,
                this::aDrainWaitsForABackupAndItsMerge,
                this::aRestoreInPlaceIsNotSpoiled,
                this::placementUsesWhatAVmTakesNow,
                this::aNewVmIsToldOrAddedAndItsDeletionIsTold);
    }

    @Test
    @Tag("release")
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void vmsWaitForStorageKeysFileLocksAndMigrationSlots() throws Throwable {
        runSteps(
                this::aVmThatHypervTurnsOffForItsStorageIsStartedWhenThatIsBack,
                this::aVmWithATpmIsProtectedOnceAnotherHostHasItsKeys,
                this::afterAHostsDeathEachVmGoesWhereItCanStartOnceItsFilesAreFree,
                this::movesWaitWhileOthersHaveTakenTheSlotsOfEitherHost,
                this::anAgentThatMayCloseADeadHostsHandlesDoesNotWaitForTheFileServer);
    }

    private void runSteps(Executable... steps) throws Throwable {
        for (Executable step : steps) {
            step.execute();
            removeVms();
        }
    }

    private void removeVms() throws IOException {
        for (JsonNode vm : cluster.vms()) {
            String name = vm.path("name").asText();
            var _ = cluster.tryRun("vm stop " + name + " --off --wait");
            cluster.run("vm remove " + name);
        }
    }

    private void aCopyWithTheSameGuidIsNeverStartedInPlaceOfTheVm() throws Exception {
        cluster.add("original", "node1", "");
        cluster.control("vm/copy?vm=original&as=restored&to=hv2&folder=\\\\fs\\vms\\last-week");
        cluster.control("vm/copy?vm=original&as=replica&to=hv3");

        for (String node : List.of("node2", "node3")) {
            String refusal = node.equals("node2") ? "another copy of it" : "on its replica's host";
            cluster.until(() -> assertThat(cluster.tryRun("vm migrate original --type restart --dry-run --to " + node)
                            .all())
                    .contains(refusal));
            assertThat(cluster.tryRun("vm migrate original --type restart --wait --to " + node)
                            .code())
                    .isNotZero();
        }

        cluster.awaitRunning("original", "node1");
        assertThat(cluster.status() + cluster.events("original")).doesNotContain("stale", "Remove-VM");
        assertThat(cluster.run("vm show original -o json")).doesNotContain("last-week");
        assertThat(cluster.touches("original")).isEmpty();
    }

    private void aVmThatSomebodyMovesIsFollowed() throws Exception {
        cluster.add("wanderer", "node1", "");

        cluster.control("vm/move?vm=wanderer&to=hv2");
        cluster.awaitRunning("wanderer", "node2");
        cluster.control("vm/move?vm=wanderer&to=hv1");
        cluster.awaitRunning("wanderer", "node1");

        cluster.awaitTruth("wanderer", "restarts 0 hosts HV1>HV2>HV1");
        assertThat(cluster.touches("wanderer")).isEmpty();
        assertThat(cluster.events("wanderer")).contains("outside Drover");
    }

    private void aVmThatHypervTurnsOffForItsStorageIsStartedWhenThatIsBack() throws Exception {
        cluster.add("starved", "node1", "");

        cluster.control("file-server?seconds=3600");
        cluster.control("vm/stall?vm=starved&seconds=3");
        cluster.control("file-server?seconds=0");
        cluster.awaitField("starved", "message", "its storage to return");
        assertThat(cluster.field("starved", "desired")).isEqualTo("Running");
        assertThat(cluster.status()).doesNotContain("Healthy");
        // The storage may be away for one host only, so a long outage has another host try.
        cluster.until(() -> assertThat(cluster.events("starved")).containsPattern("waits for its storage on node[23]"));
        cluster.control("vm/stall?vm=starved&on=false");

        cluster.until(() -> assertThat(cluster.truth("starved")).startsWith("restarts 1"));
        cluster.awaitField("starved", "state", "Running");
        assertThat(cluster.events("starved")).doesNotContain("stale", "could not be started");
    }

    private void aVmThatIsTurnedOffAndOnAgainIsWantedAgain() throws Exception {
        cluster.add("toggled", "node2", "");

        cluster.control("vm/state?vm=toggled&to=off");
        cluster.awaitField("toggled", "desired", "Off");
        cluster.control("vm/state?vm=toggled&to=running");

        cluster.awaitRunning("toggled", "node2");
        assertThat(cluster.field("toggled", "desired")).isEqualTo("Running");
        assertThat(cluster.touches("toggled")).isEmpty();
    }

    private void aVmThatABackupSavesStaysSavedUntilTheBackupRestoresIt() throws Exception {
        cluster.add("saved", "node3", "");

        cluster.control("vm/backup?vm=saved&saved-state=true&seconds=15");
        cluster.until(
                () -> assertThat(cluster.events("saved")).contains("was saved outside Drover", "is no longer saved"));

        cluster.awaitRunning("saved", "node3");
        assertThat(cluster.touches("saved")).isEmpty();
        assertThat(cluster.truth("saved")).isEqualTo("restarts 0 hosts HV3");
    }

    private void aDrainWaitsForABackupAndItsMerge() throws Exception {
        cluster.add("busy", "node3", "");
        cluster.control("vm/backup?vm=busy&step=read");
        cluster.awaitField("busy", "message", "a backup");

        cluster.run("node drain node3");
        // Three attempts would be over in half this time.
        await().during(Duration.ofSeconds(20))
                .atMost(Lab.LIMIT)
                .pollInterval(Duration.ofSeconds(1))
                .untilAsserted(
                        () -> assertThat(cluster.status()).containsPattern("drain of node3 .*waiting for a backup"));
        cluster.control("vm/backup?vm=busy&step=merge");
        cluster.awaitField("busy", "message", "a merge");
        assertThat(cluster.touches("busy")).isEmpty();
        cluster.control("vm/backup?vm=busy&step=done");

        cluster.awaitStatus("node3 +Paused +Completed");
        assertThat(cluster.touches("busy")).containsExactly("CALLER MigrateVirtualSystemToHost 1");
        cluster.run("node resume node3");
    }

    private void aRestoreInPlaceIsNotSpoiled() throws Exception {
        cluster.add("restored", "node1", "");

        cluster.control("vm/restore?vm=restored&seconds=10");
        cluster.until(() -> assertThat(cluster.events("restored")).contains("has gone"));
        cluster.until(() -> assertThat(cluster.report("states")).anyMatch(line -> line.endsWith(" restored")));
        cluster.control("vm/state?vm=restored&to=running");

        cluster.awaitRunning("restored", "node1");
        assertThat(cluster.touches("restored")).isEmpty();
    }

    private void placementUsesWhatAVmTakesNow() throws Exception {
        long mib = 600 << 10;
        cluster.create("elastic", "node1", "&with=dynamic-memory");
        cluster.awaitUnclustered("elastic", "node1");
        assertThat(cluster.run("vm add elastic --memory 4MiB")).contains("its memory is 1 GiB");
        cluster.add("enlarged", "node2", "");

        for (String vm : List.of("elastic", "enlarged")) {
            cluster.control("vm/memory?vm=" + vm + "&mib=" + mib);
        }
        for (String vm : List.of("elastic", "enlarged")) {
            cluster.awaitField(vm, "memory", Long.toString(mib << 20));
        }

        assertThat(cluster.run("node drain node1 --dry-run")).containsPattern("elastic .*node3");
        assertThat(cluster.tryRun("vm migrate elastic --to node2 --dry-run").code())
                .isNotZero();
    }

    private void aVmWithATpmIsProtectedOnceAnotherHostHasItsKeys() throws Exception {
        cluster.create("vault", "node3", "&with=tpm");
        cluster.until(() -> cluster.run("vm add vault --yes"));
        cluster.awaitField("vault", "care", "oved");

        cluster.control("host?host=hv2&keys-of=hv3");

        cluster.until(() -> assertThat(cluster.events("vault")).contains("is highly available from now on"));
    }

    private void aNewVmIsToldOrAddedAndItsDeletionIsTold() throws Exception {
        cluster.create("manual", "node1", "");
        cluster.until(() -> assertThat(cluster.events("manual")).contains("is new on node1"));
        cluster.control("vm/state?vm=manual&to=off");

        cluster.run("config set placement.addNewVms=true");
        cluster.create("automatic", "node2", "");
        cluster.awaitRunning("automatic", "node2");
        cluster.run("config set placement.addNewVms=false");

        cluster.control("vm/state?vm=automatic&to=off");
        cluster.awaitField("automatic", "state", "Off");
        cluster.control("vm/restore?vm=automatic&seconds=3600");
        cluster.until(() -> assertThat(cluster.events("automatic")).contains("has gone"));
    }

    private void afterAHostsDeathEachVmGoesWhereItCanStartOnceItsFilesAreFree() throws Exception {
        cluster.control("host?host=hv3&keys-of=hv1");
        cluster.add("sealed", "node1", "&with=tpm");
        cluster.add("pinned", "node1", "&with=pass-through-disk");
        cluster.until(() -> assertThat(
                        cluster.tryRun("vm migrate sealed --to node3 --dry-run").code())
                .isZero());
        cluster.run("vm set sealed protection=highly-available");
        assertThat(cluster.tryRun("vm migrate sealed --to node2 --dry-run").all())
                .contains("lacks the key of its TPM");
        cluster.control("file-server?seconds=75");

        cluster.crash("node1");

        cluster.awaitField("sealed", "message", "the file server to close the files that node1 had open");
        cluster.awaitRunning("sealed", "node3");
        assertThat(cluster.run("vm show sealed")).doesNotContainPattern("failure .* on node[23]");
        cluster.awaitTruth("sealed", "restarts 1 hosts HV1>HV3");
        assertThat(cluster.touches("pinned")).isEmpty();

        allowClosingHandles("node1");
        cluster.revive("node1");
        cluster.awaitRunning("pinned", "node1");
        cluster.awaitTruth("pinned", "restarts 1 hosts HV1");
    }

    private void movesWaitWhileOthersHaveTakenTheSlotsOfEitherHost() throws Exception {
        cluster.awaitAllUp();
        cluster.add("leaving", "node1", "");
        cluster.add("coming", "node3", "");
        for (String large : List.of("large1", "large2")) {
            cluster.create(large, "node1", "&mib=32768");
            cluster.control("vm/move?to=hv2&vm=" + large);
        }

        cluster.run("vm migrate leaving --to node3");
        cluster.run("vm migrate coming --to node2");

        cluster.awaitRunning("leaving", "node3");
        cluster.awaitRunning("coming", "node2");
        assertThat(cluster.events("leaving")).contains("limit of simultaneous migrations", "try 4");
        assertThat(cluster.events("coming")).contains("limit of simultaneous migrations", "try 4");
    }

    private void allowClosingHandles(String node) throws IOException {
        Path file = cluster.configOf(node);
        String server = cluster.addresses().path("fileServer").asText();
        Files.writeString(
                file,
                Files.readString(file)
                        .replace("\nhypervisor:\n", "\nhypervisor:\n  fileServers: {fs: '" + server + "'}\n"));
    }

    private void anAgentThatMayCloseADeadHostsHandlesDoesNotWaitForTheFileServer() throws Exception {
        cluster.awaitAllUp();
        cluster.add("urgent", "node2", "");
        cluster.run("vm set urgent possibleOwners=node1,node2");
        cluster.control("file-server?seconds=3600");

        cluster.crash("node2");

        cluster.awaitRunning("urgent", "node1");
        cluster.awaitTruth("urgent", "restarts 1 hosts HV2>HV1");
    }
}
